<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.kittenfs</groupId>
    <artifactId>kittenfs</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>kittenfs-worker</artifactId>
  <name>KittenFS worker</name>

  <properties>
    <skipJars>${skipNodeJars}</skipJars>
    <jar.name>kittenfs-worker</jar.name>
    <main.class>io.kittenfs.worker.Launcher</main.class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
      <version>3.3.1</version>
      <!-- Only annotations, of which Guava has newer ones. -->
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-store</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-s3</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-kv</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-base</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-log</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-store</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-http</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-cluster</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-kv</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-tls</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>buildnumber-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
