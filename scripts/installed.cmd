@rem The command kittenfs of the archive. Uses the Java of JAVA_HOME or the PATH.
@echo off
setlocal
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"
set options="@%~dp0..\lib\kittenfs\java.options"
if defined JAVA_OPTS set options=%JAVA_OPTS%
"%java%" %options% -Dkittenfs.command=kittenfs -jar "%~dp0..\lib\kittenfs\kittenfs.jar" %*
