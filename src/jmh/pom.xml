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

  <artifactId>wirecord-jmh</artifactId>
  <name>Wirecord benchmarks</name>
  <description>Measures codecs against kafka-clients, Protobuf, Avro, Fory, SBE, Jackson and codecs written by hand. Never shipped.</description>

  <properties>
    <fory.version>1.6.0</fory.version>
    <protobuf.version>4.36.2</protobuf.version>
    <!-- Brings Agrona 1.23, which needs no JVM options, unlike Agrona 2. -->
    <sbe.version>1.33.2</sbe.version>
  </properties>

  <dependencies>
    <!-- Javac warns where it meets a class whose annotations it cannot see. -->
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-runtime</artifactId>
    </dependency>
    <!-- Annotations for NullAway. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- What it costs to run it is measured too. -->
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-processor</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-catalog</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-net</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-serde</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.wirecord</groupId>
      <artifactId>wirecord-json</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
      <version>${jackson.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
      <version>${jackson.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <version>${protobuf.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.avro</groupId>
      <artifactId>avro</artifactId>
      <version>${avro.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.fory</groupId>
      <artifactId>fory-core</artifactId>
      <version>${fory.version}</version>
    </dependency>
    <!-- The stub generator, and through it Agrona, which the stubs use. -->
    <dependency>
      <groupId>uk.co.real-logic</groupId>
      <artifactId>sbe-tool</artifactId>
      <version>${sbe.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <!-- 4.0 needs Maven 3.9. -->
        <version>3.10.3</version>
        <configuration>
          <protocVersion>${protobuf.version}</protocVersion>
          <ignoreProjectDependencies>true</ignoreProjectDependencies>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.avro</groupId>
        <artifactId>avro-maven-plugin</artifactId>
        <version>${avro.version}</version>
        <configuration>
          <!-- The other two decode to String, too. -->
          <stringType>String</stringType>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>idl</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbe-stubs</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-Dsbe.output.dir=${project.build.directory}/generated-sources/sbe</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>uk.co.real_logic.sbe.SbeTool</argument>
                <argument>src/main/sbe/values.xml</argument>
              </arguments>
              <sourceRoot>${project.build.directory}/generated-sources/sbe</sourceRoot>
            </configuration>
          </execution>
          <execution>
            <id>wide-records</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>src/main/generator/WideRecordSources.java</argument>
                <argument>${project.build.directory}/generated-sources/wide</argument>
              </arguments>
              <sourceRoot>${project.build.directory}/generated-sources/wide</sourceRoot>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
            <path>
              <groupId>dev.wirecord</groupId>
              <artifactId>wirecord-processor</artifactId>
              <version>${project.version}</version>
            </path>
          </annotationProcessorPaths>
          <!-- Codecs without a provider: a second one would change the measured start of CodecRegistry.load(). -->
          <annotationProcessors>
            <annotationProcessor>dev.wirecord.processor.CodecProcessor</annotationProcessor>
            <annotationProcessor>org.openjdk.jmh.generators.BenchmarkProcessor</annotationProcessor>
          </annotationProcessors>
          <compilerArgs combine.children="append">
            <!-- Newer versions of javac warn about the List fields of Avro's generated classes. -->
            <arg>-Xlint:-serial</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- BenchmarksTest does not fork, and Fory needs this option on JDK 25. -->
          <argLine>${test.jvm} --add-opens=java.base/java.lang.invoke=ALL-UNNAMED</argLine>
          <systemPropertyVariables>
            <!-- The smoke test measures nothing, so it need not wait for somebody who does. -->
            <jmh.ignoreLock>true</jmh.ignoreLock>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Measures and prints what the catalog costs to compile, to ship and to start. -->
      <id>cost</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <commandlineArgs>-cp %classpath dev.wirecord.jmh.cost.Cost "${maven.multiModuleProjectDirectory}/catalog/target/schemas/clients/common/message"</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Measures and prints the table; -Djmh="-f 1 Codecs" hands options to JMH. -->
      <id>jmh</id>
      <properties>
        <jmh/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <commandlineArgs>-cp %classpath dev.wirecord.jmh.report.Report ${jmh}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
