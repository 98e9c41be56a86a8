<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.kittenfs</groupId>
  <artifactId>kittenfs</artifactId>
  <version>1.2.0</version>
  <packaging>pom</packaging>
  <name>KittenFS</name>
  <description>A self-hosted object store with an S3 API, a plain HTTP API and a web console.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <scm>
    <connection>scm:git:file:///.</connection>
  </scm>

  <!--
    api, client, junit: the libraries for users. public-api.txt in each records what is promised; .internal is not. The
      tests of the client are in junit and e2e
    common/base: values and messages that all nodes share; files, certificates, time and threads
    common/log: commands, their log, and LevelDB
    store: the key-value store
    common/http: the server, access rights, and requests to other nodes
    common/cluster: the way to the owner of a key
    common/cli: flags, and what a node gets from its machine
    raft: the replicated log, on Apache Ratis
    kv: the API /kv
    s3: the API of S3
    worker: stores, copies, moves and disks of a worker
    master: the registry, health, plans and standbys
    app: the command kittenfs
    console: the pages of the console; browser/ has their tests
    simulation, e2e: tests of clusters in virtual time, with the checks of histories; tests of real clusters
  -->
  <modules>
    <module>api</module>
    <module>client</module>
    <module>common/base</module>
    <module>common/log</module>
    <module>common/http</module>
    <module>common/cluster</module>
    <module>common/cli</module>
    <module>store</module>
    <module>raft</module>
    <module>kv</module>
    <module>s3</module>
    <module>console</module>
    <module>worker</module>
    <module>master</module>
    <module>app</module>
    <module>junit</module>
    <module>console/browser</module>
    <module>simulation</module>
    <module>e2e</module>
  </modules>

  <properties>
    <isInternal>true</isInternal>
    <maven.compiler.release>17</maven.compiler.release>
    <!-- Same sources, same jars, byte for byte. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- Of surefire and failsafe: test classes that run side by side, and options for processes that end soon. -->
    <forkCount>2</forkCount>
    <!-- Packages with the longest tests come first. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
    <argLine>--enable-native-access=ALL-UNNAMED -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn96m -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Dkittenfs.effort=${kittenfs.effort} -Dkittenfs.seed=${kittenfs.seed}</argLine>
    <!-- mvn verify runs all classes whose names end in Test, and this one. .ci/suites lists the others. -->
    <it.test>FirstFileIT</it.test>
    <kittenfs.effort>1</kittenfs.effort>
    <kittenfs.seed/>
    <!-- .ci/run gives each phase a directory of its own. -->
    <kittenfs.reports>${project.build.directory}</kittenfs.reports>
    <!-- True for who only wants the jars: the scripts. -->
    <skipTestClasses>false</skipTestClasses>
    <!-- True where they are there from a build of the same sources. -->
    <skipJars>false</skipJars>
    <!-- The jars of a master and a worker alone. -->
    <skipNodeJars>false</skipNodeJars>
    <!-- For a build outside a git checkout. -->
    <kittenfs.commit>unknown</kittenfs.commit>
    <!-- With -am a class is in one of the modules only. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
    <!-- Only e2e has something to run: a cluster in one process. -->
    <exec.mainClass>io.kittenfs.e2e.dev.DevCluster</exec.mainClass>
    <exec.classpathScope>test</exec.classpathScope>
    <exec.skip>true</exec.skip>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>

    <awssdk.version>2.61.7</awssdk.version>
    <commonmark.version>0.33.0</commonmark.version>
    <jackson.version>2.23.1</jackson.version>
    <okhttp.version>5.5.1</okhttp.version>
    <slf4j.version>2.0.20</slf4j.version>
  </properties>

  <!-- What several modules use. A library of one module has its version there. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>6.1.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-base</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-log</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-cluster</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-kv</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-s3</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-worker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-master</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-app</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-base</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-log</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-store</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-http</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-cluster</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-kv</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.kittenfs</groupId>
        <artifactId>kittenfs-raft</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>33.8.0-jre</version>
      </dependency>
      <dependency>
        <!-- Also for the library that reads PEM files, which asks for an older one. -->
        <groupId>org.bouncycastle</groupId>
        <artifactId>bc-jdk18on-bom</artifactId>
        <version>1.87</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <!-- The newest of the line that Javalin uses. -->
        <groupId>org.eclipse.jetty</groupId>
        <artifactId>jetty-bom</artifactId>
        <version>12.1.16</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <!-- Javalin and OkHttp ask for different ones. -->
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-stdlib</artifactId>
        <version>2.5.0</version>
      </dependency>
      <dependency>
        <groupId>com.squareup.okhttp3</groupId>
        <artifactId>okhttp-jvm</artifactId>
        <version>${okhttp.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-yaml</artifactId>
        <version>${jackson.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.squareup.okhttp3</groupId>
        <artifactId>okhttp-tls</artifactId>
        <version>${okhttp.version}</version>
        <scope>test</scope>
        <!-- What it needs is there with common, which has newer versions of some. -->
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-bom</artifactId>
        <version>1.10.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>4.4.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <!-- Why these tools for builds and tests:
       axe-core, for tests of the console: names, roles and contrasts by WCAG.
       maven-shade, for self-contained jars: built beside the plain jar, so that a second run does not take the first
         result as input. Time stamps are fixed. No Maven wrapper, which would have to name a download host.
       buildnumber-maven-plugin 3.3.1, for the commit in the version: the last that Maven 3.8 can run. Outside a git
         checkout the commit is unknown, or -Dkittenfs.commit.
       Error Prone 2.42.0, for checks while compiling: the last version that runs on JDK 17. Two checks about shared
         arrays are off. plexus-compiler-javac-errorprone loads it once for all modules, which saves a third of the time
         to compile; 2.15.0 is the last that Maven 3.8 can read.
       google-java-format 1.28.0, for format: the last for JDK 17; does not run on 25, where the format is not checked.
       JUnit 6, for tests: random tests are ordinary tests over seeds (Seeds): a library for properties would pin the
         platform.
       Jazzer, for inputs that parsers fail on: the build replays saved inputs; JAZZER_FUZZ=1 searches for new ones.
       Commons Math, for tests of the planner: its linear programs give the best capacity and the fewest moves,
         independently of the planner.
       Jimfs, for commands on the file systems of Windows and macOS: in memory, so a test can also fill or unplug it.
       Selenium, for tests in a browser: 14 MB, with the system's Chromium and driver. Playwright brings 202 MB.
  -->
  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <reportsDirectory>${kittenfs.reports}/surefire-reports</reportsDirectory>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <reportsDirectory>${kittenfs.reports}/failsafe-reports</reportsDirectory>
            <summaryFile>${kittenfs.reports}/failsafe-reports/${project.artifactId}.xml</summaryFile>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <executions>
            <execution>
              <!-- Modules share what their tests are made of. -->
              <goals>
                <goal>test-jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <plugin>
          <!-- The commit is part of the version, so that the master notices a node that was not upgraded. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>buildnumber-maven-plugin</artifactId>
          <version>3.3.1</version>
          <executions>
            <execution>
              <goals>
                <goal>create</goal>
              </goals>
              <configuration>
                <shortRevisionLength>8</shortRevisionLength>
                <revisionOnScmFailure>${kittenfs.commit}</revisionOnScmFailure>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>self-contained-jar</id>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
              <configuration>
                <skip>${skipJars}</skip>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <!-- Beside the plain jar, not over it: building twice gives the same again. -->
                <outputFile>${project.build.directory}/${jar.name}.jar</outputFile>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>module-info.class</exclude>
                      <exclude>META-INF/versions/*/module-info.class</exclude>
                      <exclude>META-INF/versions/*/OSGI-INF/**</exclude>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.DSA</exclude>
                      <exclude>META-INF/*.RSA</exclude>
                    </excludes>
                  </filter>
                  <filter>
                    <!-- Both engines bring these interfaces; those of leveldb-api serve both. -->
                    <artifact>org.fusesource.leveldbjni:leveldbjni-all</artifact>
                    <excludes>
                      <exclude>org/iq80/leveldb/**</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <mainClass>${main.class}</mainClass>
                    <manifestEntries>
                      <Implementation-Title>${project.name}</Implementation-Title>
                      <Implementation-Version>${project.version}+${buildNumber}</Implementation-Version>
                      <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                      <Multi-Release>true</Multi-Release>
                    </manifestEntries>
                  </transformer>
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <!-- Every library's licence and notice, one after the other, ours first. -->
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE</resource>
                  </transformer>
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE.md</resource>
                  </transformer>
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE.txt</resource>
                  </transformer>
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/NOTICE</resource>
                  </transformer>
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/NOTICE.md</resource>
                  </transformer>
                  <transformer
                      implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/NOTICE.txt</resource>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>enforce</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.6.3,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requirePluginVersions/>
                <requireUpperBoundDeps/>
                <bannedDependencies>
                  <excludes>
                    <!-- Cannot read what the native library wrote: the package io.kittenfs.leveldb. -->
                    <exclude>org.iq80.leveldb:*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <excludes>
                <exclude>**/Launcher.java</exclude>
                <exclude>io/kittenfs/launch/*.java</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <skip>${skipTestClasses}</skip>
            </configuration>
          </execution>
          <execution>
            <!-- Runs on an old Java, to report that it is too old. -->
            <id>compile-for-java-8</id>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <release>8</release>
              <includes>
                <include>**/Launcher.java</include>
                <include>io/kittenfs/launch/*.java</include>
              </includes>
              <compilerArgs combine.children="append">
                <arg>-Xlint:-options</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>1.28.0</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>check</id>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- For .ci/run: runs the classes in it.test on what an earlier build of the same sources has left. -->
      <id>built</id>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <maven.main.skip>true</maven.main.skip>
        <skipTestClasses>true</skipTestClasses>
        <skipTests>true</skipTests>
        <skipJars>true</skipJars>
        <skipNodeJars>true</skipNodeJars>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <!-- Failsafe itself ignores -DskipTests. -->
      <id>no-tests</id>
      <activation>
        <property>
          <name>skipTests</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <skipITs>true</skipITs>
      </properties>
    </profile>
    <profile>
      <!-- The last google-java-format for JDK 17 does not run here; one version decides for all. -->
      <id>format-checked-on-older-jdk</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <!-- 2.42.0 is the last Error Prone that runs on JDK 17. -->
      <id>error-prone</id>
      <activation>
        <jdk>[17,)</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerId>javac-with-errorprone</compilerId>
              <proc>none</proc>
              <compilerArgs combine.children="append">
                <!-- Off: arrays in records that never leave their package, buffers over our own arrays. -->
                <arg>-Xep:ArrayRecordComponent:OFF</arg>
                <arg>-Xep:ByteBufferBackingArray:OFF</arg>
              </compilerArgs>
            </configuration>
            <dependencies>
              <!-- Loads Error Prone once for all modules; as a plugin of javac, it would be loaded for each. Later
                   versions need a newer Maven. -->
              <dependency>
                <groupId>org.codehaus.plexus</groupId>
                <artifactId>plexus-compiler-javac-errorprone</artifactId>
                <version>2.15.0</version>
              </dependency>
              <dependency>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>2.42.0</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- With "clean": classes change between builds, and data about old ones is a flood of warnings. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.15</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <!-- All processes of one build write into one file. -->
                  <append>true</append>
                  <!-- Most classes that run here are those of libraries, which no report is about. -->
                  <includes>
                    <include>io.kittenfs.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For scripts/release.sh. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.4.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <skip>${isInternal}</skip>
              <doclint>all,-missing</doclint>
              <excludePackageNames>*.internal</excludePackageNames>
              <detectOfflineLinks>false</detectOfflineLinks>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>library-for-users</id>
      <activation>
        <file>
          <exists>${basedir}/public-api.txt</exists>
        </file>
      </activation>
      <properties>
        <isInternal>false</isInternal>
      </properties>
    </profile>
  </profiles>
</project>
