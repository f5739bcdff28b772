<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.registrar</groupId>
    <artifactId>registrar</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>registrar-spring-boot-tests</artifactId>
  <name>Registrar: Spring Boot tests</name>
  <description>Compares a standby's answers with the leader's, on Tomcat and Jetty and with Spring Security.</description>

  <properties>
    <module.name>io.registrar.spring.comparison</module.name>
    <maven.deploy.skip>true</maven.deploy.skip>
    <boot.version>${spring-boot.version}</boot.version>
    <boot.web>spring-boot-starter-webmvc</boot.web>
    <!-- Boot's versions, in place of the parent's. A project with Boot's parent needs none of these. -->
    <jackson.version>2.21.9</jackson.version>
    <junit.version>6.1.3</junit.version>
    <logback.version>1.6.8</logback.version>
    <micrometer.version>1.18.1</micrometer.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>${boot.web}</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-websocket</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jetty</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion><groupId>org.eclipse.jetty.ee10.websocket</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.eclipse.jetty.ee11.websocket</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.eclipse.jetty.http2</groupId>
      <artifactId>jetty-http2-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-security</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.session</groupId>
      <artifactId>spring-session-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.core5</groupId>
      <artifactId>httpcore5-h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>registrar-spring-boot-starter</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>backend-replicated-log</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>tck-fault</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The same tests on Boot 3.5, with the starter as it is built for Boot 4. -->
      <id>boot-3</id>
      <properties>
        <boot.version>${spring-boot-3.version}</boot.version>
        <boot.web>spring-boot-starter-web</boot.web>
        <jackson.version>2.21.4</jackson.version>
        <junit.version>5.12.2</junit.version>
        <logback.version>1.5.34</logback.version>
        <micrometer.version>1.15.12</micrometer.version>
        <spring-security.version>6.5.11</spring-security.version>
      </properties>
    </profile>
  </profiles>
</project>
