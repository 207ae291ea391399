<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.wirecord</groupId>
    <artifactId>wirecord-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>wirecord-bom</artifactId>
  <packaging>pom</packaging>
  <name>Wirecord BOM</name>
  <description>The versions of Wirecord's modules that belong together.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-annotations</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-processor</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-catalog</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-browser</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-explorer</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-net</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-netty</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-serde</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-json</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.wirecord</groupId>
        <artifactId>wirecord-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- Publishes the list above without the parent, whose libraries are not for whoever imports it. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>without-parent</id>
            <goals>
              <goal>flatten</goal>
            </goals>
            <phase>process-resources</phase>
            <configuration>
              <flattenMode>bom</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <pomElements>
                <dependencyManagement>interpolate</dependencyManagement>
                <properties>remove</properties>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
