package io.registrar.spring;

import io.registrar.spring.internal.jetty.AdminsJetty;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Keeps an application on its own web server. Boot 3 prefers Jetty to all but Tomcat, so its
 * configurations of the others are given their turn first; if none applies, it goes on to Jetty.
 * Boot 4 has a module for each server, and none of these classes.
 */
@AutoConfiguration(
    beforeName = {
      OwnServerAutoConfiguration.SERVLET + "AutoConfiguration",
      OwnServerAutoConfiguration.REACTIVE + "AutoConfiguration"
    })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // after other libraries that precede Boot's choice
@Conditional(AdminsJetty.class)
@ConditionalOnWebApplication
final class OwnServerAutoConfiguration {
  static final String SERVLET =
      "org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactory";
  static final String REACTIVE =
      "org.springframework.boot.autoconfigure.web.reactive.ReactiveWebServerFactory";

  private OwnServerAutoConfiguration() {}

  @Bean
  static BeanPostProcessor registrarOwnWebSockets(ApplicationContext context) {
    return AdminsJetty.ownWebSockets(context);
  }

  private static String[] configurations(String stack, String... servers) {
    return Stream.of(servers)
        .map(server -> stack + "Configuration$Embedded" + server)
        .filter(name -> ClassUtils.isPresent(name, null))
        .toArray(String[]::new);
  }

  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @Import(ServletServers.class)
  static final class OnServlets {}

  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  @Import(ReactiveServers.class)
  static final class OnReactiveStreams {}

  static final class ServletServers implements ImportSelector {
    @Override
    public String[] selectImports(AnnotationMetadata importer) {
      return configurations(SERVLET, "Tomcat", "Undertow");
    }
  }

  static final class ReactiveServers implements ImportSelector {
    @Override
    public String[] selectImports(AnnotationMetadata importer) {
      return configurations(REACTIVE, "Tomcat", "Undertow", "Netty");
    }
  }
}
