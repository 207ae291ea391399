<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.wirecord</groupId>
    <artifactId>wirecord-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>wirecord-api</artifactId>
  <name>Wirecord API guard</name>
  <description>Compatibility tests: the public API signatures, and programs and files of earlier releases.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-annotations</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-runtime</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-catalog</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-net</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-netty</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-serde</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-flink</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-core</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-json</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-explorer</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Compiles the program of the first release once more. -->
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-processor</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/test/java/**/*.java</include>
              <include>released/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The processor is here to be called, not to compile the tests. -->
          <proc>none</proc>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
