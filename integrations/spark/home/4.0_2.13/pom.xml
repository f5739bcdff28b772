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

  <artifactId>spark-home-4.0_2.13</artifactId>
  <packaging>pom</packaging>
  <name>Registrar: Spark 4.0 on Scala 2.13, for tests</name>

  <properties>
    <spark.version>4.0.5</spark.version>
    <scala.version>2.13</scala.version>
  </properties>
</project>
