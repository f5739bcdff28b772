<?xml version="1.0" encoding="UTF-8"?>
<!-- Strangers' projects, which know Registrar only from a Maven repository. ./run builds and starts them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>consumer</groupId>
  <artifactId>consumers</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>plain</module>
    <module>modular</module>
    <module>boot</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement><dependencies>
    <dependency>
      <groupId>io.registrar</groupId><artifactId>registrar-bom</artifactId><version>${registrar.version}</version>
      <type>pom</type><scope>import</scope>
    </dependency>
  </dependencies></dependencyManagement>

  <dependencies>
    <dependency><groupId>io.registrar</groupId><artifactId>backend-leveldb</artifactId></dependency>
    <dependency><groupId>io.registrar</groupId><artifactId>backend-replicated-log</artifactId></dependency>
    <dependency><groupId>io.registrar</groupId><artifactId>backend-jdbc</artifactId></dependency>
    <dependency><groupId>io.registrar</groupId><artifactId>registrar-admin</artifactId></dependency>
  </dependencies>

  <build>
    <finalName>${project.artifactId}</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <failOnWarning>true</failOnWarning>
          <compilerArgs><arg>-Xlint:all,-requires-automatic,-try</arg></compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
