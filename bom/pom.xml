<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.registrar</groupId>
    <artifactId>registrar</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>registrar-bom</artifactId>
  <packaging>pom</packaging>
  <name>Registrar: bill of materials</name>
  <description>The library's artifacts in one version, to be imported.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>registrar-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>tck</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>tck-fault</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>registrar-admin</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>backend-leveldb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>backend-jdbc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>backend-zookeeper</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>backend-replicated-log</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>registrar-shedlock</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.registrar</groupId>
        <artifactId>registrar-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <updatePomFile>true</updatePomFile>
          <pomElements>
            <!-- Only the list above: whoever imports it must not get the parent's versions of other people's libraries. -->
            <dependencyManagement>interpolate</dependencyManagement>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
