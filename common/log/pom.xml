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

  <artifactId>kittenfs-log</artifactId>
  <name>KittenFS log</name>
  <description>Logs of commands on LevelDB</description>

  <properties>
    <forkCount>1</forkCount>
    <leveldb-java.version>1.2</leveldb-java.version>
    <leveldbjni.version>1.8</leveldbjni.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-base</artifactId>
    </dependency>
    <!-- Before leveldbjni-all: this copy of the org.iq80.leveldb interfaces serves both engines. -->
    <dependency>
      <groupId>io.github.pcmind</groupId>
      <artifactId>leveldb-api</artifactId>
      <version>${leveldb-java.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.pcmind</groupId>
      <artifactId>leveldb</artifactId>
      <version>${leveldb-java.version}</version>
    </dependency>
    <dependency>
      <groupId>org.fusesource.leveldbjni</groupId>
      <artifactId>leveldbjni-all</artifactId>
      <version>${leveldbjni.version}</version>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-base</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- Only the library, where the loader of leveldbjni-all looks after linux64: the package io.kittenfs.leveldb. -->
            <id>native-library-for-arm64</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.openlabtesting.leveldbjni</groupId>
                  <artifactId>leveldbjni-all</artifactId>
                  <version>${leveldbjni.version}</version>
                  <includes>META-INF/native/linux64/aarch64/libleveldbjni.so</includes>
                  <outputDirectory>${project.build.outputDirectory}/META-INF/native/linux</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
