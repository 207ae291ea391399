<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.wirecord</groupId>
    <artifactId>wirecord-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>wirecord-modules</artifactId>
  <packaging>pom</packaging>
  <name>Wirecord modules</name>
  <description>Aggregates the modules that are not in the root pom, so that -Pquick can omit them. Not published.</description>

  <modules>
    <module>lib/bom</module>
    <module>it/types</module>
    <module>lib/json</module>
    <module>web/views</module>
    <module>web/browser</module>
    <module>../explorer</module>
    <module>lib/net</module>
    <module>lib/netty</module>
    <module>lib/junit</module>
    <module>lib/flink</module>
    <module>lib/connect</module>
    <module>lib/console</module>
    <module>it/api</module>
    <module>it/properties</module>
    <module>it/upgrade</module>
    <module>it</module>
    <module>it/net</module>
  </modules>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <!-- The benchmarks take a minute to build, and are not published. Only the full build and their own profiles have them. -->
  <profiles>
    <profile>
      <id>full</id>
      <modules>
        <module>jmh</module>
      </modules>
    </profile>
    <profile>
      <id>jmh</id>
      <modules>
        <module>jmh</module>
      </modules>
    </profile>
    <profile>
      <id>clients</id>
      <modules>
        <module>jmh</module>
      </modules>
    </profile>
    <profile>
      <id>cost</id>
      <modules>
        <module>jmh</module>
      </modules>
    </profile>
    <profile>
      <id>flink-jobs</id>
      <modules>
        <module>jmh</module>
      </modules>
    </profile>
  </profiles>
</project>
