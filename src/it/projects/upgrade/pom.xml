<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.example</groupId>
  <artifactId>upgrade</artifactId>
  <version>1.0</version>
  <packaging>pom</packaging>

  <modules>
    <!-- prebuild.groovy writes these two as the upgrade command does. -->
    <module>catalog-4.3</module>
    <module>catalog-4.4</module>
    <module>drill</module>
    <module>swap</module>
  </modules>
</project>
