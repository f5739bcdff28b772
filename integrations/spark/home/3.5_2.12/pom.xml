<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.registrar</groupId>
    <artifactId>spark-home</artifactId>
    <version>0</version>
  </parent>

  <artifactId>spark-home-3.5_2.12</artifactId>
  <packaging>pom</packaging>
  <name>Registrar: Spark 3.5 on Scala 2.12, for tests</name>

  <properties>
    <spark.version>3.5.10</spark.version>
    <scala.version>2.12</scala.version>
  </properties>

  <dependencies>
    <!-- As in Spark's download. Maven would choose an older one, with which Spark logs nothing. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>2.0.7</version>
    </dependency>
  </dependencies>
</project>
