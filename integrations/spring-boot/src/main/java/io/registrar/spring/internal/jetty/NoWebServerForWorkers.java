package io.registrar.spring.internal.jetty;

import io.registrar.spring.internal.RegistrarProperties;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * Keeps a worker from opening a web server. Boot takes {@code spring-web}, which a worker has for
 * its clients, and the admin port's servlet API for a web application. It binds {@code
 * spring.main.web-application-type} after this event, so that property still wins.
 */
final class NoWebServerForWorkers
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
  private static final List<String> SIGNS_OF_SERVING =
      List.of(
          "org.springframework.web.servlet.DispatcherServlet",
          "org.glassfish.jersey.servlet.ServletContainer",
          "org.apache.catalina.startup.Tomcat",
          "io.undertow.servlet.Servlets");

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    SpringApplication application = event.getSpringApplication();
    ClassLoader loader = application.getClassLoader();
    if (application.getWebApplicationType() == WebApplicationType.SERVLET
        && AdminsJetty.isTheOnlyOne(loader)
        && SIGNS_OF_SERVING.stream().noneMatch(name -> ClassUtils.isPresent(name, loader))
        // A test has prepared for the type that it deduced, and opens a server only on request.
        && !RegistrarProperties.isTest()) {
      application.setWebApplicationType(WebApplicationType.NONE);
      LoggerFactory.getLogger(getClass())
          .info(
              "this application has no web server but the admin port's Jetty, and so opens none;"
                  + " spring.main.web-application-type=servlet overrides that");
    }
  }
}
