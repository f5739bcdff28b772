package io.registrar.spring.comparison;

import java.util.List;
import java.util.Locale;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ClassUtils;

/** What is fixed when an application starts. Each server and each strategy has both paths. */
enum Setup {
  TOMCAT_NONE("Tomcat", "none", ""),
  TOMCAT_NATIVE("Tomcat", "native", "/api"),
  TOMCAT_FRAMEWORK("Tomcat", "framework", ""),
  JETTY_NONE("Jetty", "none", "/api"),
  JETTY_NATIVE("Jetty", "native", ""),
  JETTY_FRAMEWORK("Jetty", "framework", "/api");

  static final String TRUSTED_PROXIES = "127\\.0\\.0\\.1";

  final String server;
  final String strategy;
  final String contextPath;

  Setup(String server, String strategy, String contextPath) {
    this.server = server;
    this.strategy = strategy;
    this.contextPath = contextPath;
  }

  List<String> arguments() {
    String other = server.equals("Tomcat") ? "Jetty" : "Tomcat";
    return List.of(
        "--spring.main.banner-mode=off",
        "--spring.autoconfigure.exclude="
            + inBoot4(other, "autoconfigure.servlet", "AutoConfiguration"),
        "--server.address=127.0.0.1",
        "--server.port=0",
        "--server.shutdown=immediate",
        "--server.http2.enabled=true",
        "--server.compression.enabled=true",
        "--server.servlet.context-path=" + contextPath,
        "--server.forward-headers-strategy=" + strategy,
        "--server.tomcat.remoteip.internal-proxies=" + TRUSTED_PROXIES,
        "--registrar.forward.max-kept=64KB",
        "--registrar.forward.enabled=true");
  }

  void addServerTo(GenericApplicationContext context) {
    var factory = new RootBeanDefinition(serverFactory());
    if (server.equals("Tomcat")) {
      factory.getPropertyValues().add("protocol", BlockingProtocol.class.getName());
    }
    context.registerBeanDefinition("serverFactory", factory);
  }

  /** By name, because Boot 4 has moved these classes. */
  private Class<?> serverFactory() {
    String inBoot4 = inBoot4(server, "servlet", "Factory");
    String inBoot3 =
        "org.springframework.boot.web.embedded.%s.%sServletWebServerFactory"
            .formatted(server.toLowerCase(Locale.ROOT), server);
    return ClassUtils.resolveClassName(isBoot3() ? inBoot3 : inBoot4, null);
  }

  static boolean isBoot3() {
    return SpringBootVersion.getVersion().startsWith("3.");
  }

  private static String inBoot4(String server, String below, String ending) {
    return "org.springframework.boot.%s.%s.%sServletWebServer%s"
        .formatted(server.toLowerCase(Locale.ROOT), below, server, ending);
  }
}
