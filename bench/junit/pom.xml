<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <!-- Only the class path of bench/junit.sh. -->
  <groupId>io.kittenfs</groupId>
  <artifactId>kittenfs-bench-junit</artifactId>
  <version>2.0.0</version>

  <dependencies>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-junit</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.adobe.testing</groupId>
      <artifactId>s3mock-junit5</artifactId>
      <version>4.11.0</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>
</project>
