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

  <artifactId>registrar-spring-boot-example</artifactId>
  <name>Registrar: Spring Boot example</name>
  <description>A job service whose instances all answer behind a load balancer.</description>

  <properties>
    <module.name>io.registrar.example.jobs</module.name>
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
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>registrar-spring-boot-starter</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>backend-replicated-log</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>backend-jdbc</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>registrar-admin</artifactId>
      <scope>runtime</scope>
    </dependency>

    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>tck-fault</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.registrar</groupId>
      <artifactId>backend-jdbc</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- The test servers' class needs these. -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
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

  <build>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <version>${boot.version}</version>
        <executions>
          <execution>
            <goals><goal>repackage</goal></goals>
            <configuration><classifier>app</classifier></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The same service and tests on Boot 3.5, with the starter as it is built for Boot 4. -->
      <id>boot-3</id>
      <properties>
        <boot.version>${spring-boot-3.version}</boot.version>
        <boot.web>spring-boot-starter-web</boot.web>
        <hikaricp.version>6.3.3</hikaricp.version>
        <jackson.version>2.21.4</jackson.version>
        <junit.version>5.12.2</junit.version>
        <logback.version>1.5.34</logback.version>
        <micrometer.version>1.15.12</micrometer.version>
        <spring-security.version>6.5.11</spring-security.version>
      </properties>
    </profile>
  </profiles>
</project>
