<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent: whoever imports this must not get the versions of other people's libraries with it. -->
  <groupId>io.registrar</groupId>
  <artifactId>registrar-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Registrar: bill of materials</name>
  <description>The library's artifacts in one version, to be imported.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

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
        <artifactId>registrar-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
