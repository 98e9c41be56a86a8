<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.kittenfs</groupId>
    <artifactId>kittenfs</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>kittenfs-cli</artifactId>
  <name>KittenFS command line</name>
  <description>Flags of masters and workers</description>

  <properties>
    <forkCount>1</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-log</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-http</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-text</artifactId>
      <version>1.15.0</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>4.7.7</version>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-base</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-http</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>
</project>
