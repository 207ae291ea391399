<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- For its plugin and dependency versions. -->
  <parent>
    <groupId>dev.wirecord</groupId>
    <artifactId>wirecord-parent</artifactId>
    <version>@project.version@</version>
    <relativePath/>
  </parent>

  <artifactId>drill</artifactId>

  <dependencies>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-catalog-4.3</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Built first, but not on the class path. -->
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-catalog-4.4</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-oracle</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <upgraded.catalog>${project.basedir}/../catalog-4.4/target/wirecord-catalog-4.4-${project.version}.jar</upgraded.catalog>
            <plain.catalog>${settings.localRepository}/dev/wirecord/wirecord-catalog/${project.version}/wirecord-catalog-${project.version}.jar</plain.catalog>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
