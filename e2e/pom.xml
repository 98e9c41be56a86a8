<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.kittenfs</groupId>
    <artifactId>kittenfs</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>kittenfs-e2e</artifactId>
  <name>KittenFS e2e</name>

  <properties>
    <worker.jar>${maven.multiModuleProjectDirectory}/worker/target/kittenfs-worker.jar</worker.jar>
    <master.jar>${maven.multiModuleProjectDirectory}/master/target/kittenfs-master.jar</master.jar>
    <exec.skip>false</exec.skip>
    <awssdk.version>2.59.7</awssdk.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>1.5.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>3.0.9</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <version>${awssdk.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- The other HTTP clients. -->
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
      <version>${awssdk.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-app</artifactId>
      <scope>test</scope>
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
      <groupId>io.kittenfs</groupId>
      <artifactId>kittenfs-raft</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-tls</artifactId>
    </dependency>
    <!-- Both hold answers to the description of the routes. -->
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- For scripts/torture.sh and simulate.sh, which run programs that are among the tests. -->
            <id>class-path-of-tests</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/classpath</outputFile>
              <!-- Its time is that of the build. -->
              <regenerateFile>true</regenerateFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- They wait for processes half of the time. -->
          <forkCount>3</forkCount>
          <!-- The long ones are in the last package: first they run, then the short ones fill what is left. -->
          <runOrder>reversealphabetical</runOrder>
          <systemPropertyVariables>
            <!-- Real processes get a real disk. -->
            <junit.jupiter.tempdir.factory.default>org.junit.jupiter.api.io.TempDirFactory$Standard</junit.jupiter.tempdir.factory.default>
            <kittenfs.worker.jar>${worker.jar}</kittenfs.worker.jar>
            <kittenfs.master.jar>${master.jar}</kittenfs.master.jar>
            <kittenfs.root>${maven.multiModuleProjectDirectory}</kittenfs.root>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>real-processes</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <excludedGroups>ratis,${excludedGroups}</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- Last and alone: a leader that gets no processor time loses its group. -->
            <id>real-elections</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <excludedGroups>!ratis,${excludedGroups}</excludedGroups>
              <forkCount>1</forkCount>
              <reportNameSuffix>ratis</reportNameSuffix>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
