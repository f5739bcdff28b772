<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>consumer</groupId><artifactId>boot</artifactId><version>1</version>
  <description>The sources of integrations/spring-boot-example, under Boot's parent and so with Boot's versions.</description>

  <dependencyManagement><dependencies>
    <dependency>
      <groupId>io.registrar</groupId><artifactId>registrar-bom</artifactId><version>${registrar.version}</version>
      <type>pom</type><scope>import</scope>
    </dependency>
  </dependencies></dependencyManagement>

  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>io.registrar</groupId><artifactId>registrar-spring-boot-starter</artifactId></dependency>
    <dependency><groupId>io.registrar</groupId><artifactId>backend-replicated-log</artifactId></dependency>
  </dependencies>

  <build>
    <finalName>jobs</finalName>
    <plugins>
      <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
