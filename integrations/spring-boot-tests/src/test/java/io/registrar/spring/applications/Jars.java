package io.registrar.spring.applications;

import java.io.File;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one dependency adds to a class path, as parts of the tests' own. Every application gets the
 * jars that none of these claims.
 */
enum Jars {
  ADMIN(
      "/admin/target/|/registrar-admin/|/javalin/|/jakarta.servlet-api/|/org/eclipse/jetty/"
          + "(?!ee11|http2|compression|.*(jetty-ee10-servlets|alpn|client))"),
  SPRING_WEB("/spring-web/"),
  MVC("/spring-(web|webmvc|websocket)/|/spring-boot-(webmvc|servlet|web-server|http-converter)/"),
  WEBFLUX("/spring-(web|webflux)/|/spring-boot-(webflux|web-server|http-codec|reactor)/"),
  TOMCAT("/tomcat-embed-core/|/spring-boot-tomcat/"),
  JETTY("/org/eclipse/jetty/(?!.*websocket)|/spring-boot-jetty/|/jakarta.servlet-api/"),
  UNDERTOW("/io/undertow/|/jakarta.servlet-api/|/jakarta.websocket"),
  NETTY("/reactor-netty|/io/netty/|/spring-boot-(reactor-)?netty/"),
  OF_OTHER_TESTS(
      "/spring-security-(?!crypto)|/spring-(session-[a-z]+|jdbc|test)/|/org/eclipse/jetty/"
          + "|/bouncycastle/|/tomcat-(jdbc|juli)/|/commons-(dbcp2|pool2)/|/jakarta.transaction-api/"
          + "|/spring-boot-(security|jdbc|sql|transaction|persistence|test|test-autoconfigure|[a-z]+-test)/");

  private final Pattern paths;

  Jars(String paths) {
    this.paths = Pattern.compile(paths);
  }

  static List<String> classPath(Collection<Jars> chosen) {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> claim(chosen.stream(), entry) || !claim(Stream.of(values()), entry))
        .toList();
  }

  private static boolean claim(Stream<Jars> some, String entry) {
    return some.anyMatch(jars -> jars.paths.matcher(entry).find());
  }
}
