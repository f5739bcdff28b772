package io.registrar.spring.internal.jetty;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * The entrance of this package, and the condition that Jetty is on the class path for the admin
 * port alone. Boot and Spring choose by the class path, and would take it for the application's
 * wish.
 */
public final class AdminsJetty implements Condition {
  private static final String ADMIN = "io.registrar.admin.AdminServer";

  // What spring-boot-starter-jetty brings and registrar-admin does not.
  private static final String WANTED_IN_BOOT_3 = "org.eclipse.jetty.ee10.servlets.DoSFilter";
  private static final String WANTED_IN_BOOT_4 = "org.springframework.boot.jetty.JettyWebServer";

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    return isTheOnlyOne(context.getClassLoader());
  }

  /** Keeps Spring's WebSockets on the application's own server. */
  public static BeanPostProcessor ownWebSockets(ApplicationContext context) {
    return new OwnWebSockets(context);
  }

  static boolean isTheOnlyOne(@Nullable ClassLoader loader) {
    return ClassUtils.isPresent(ADMIN, loader)
        && Stream.of(WANTED_IN_BOOT_3, WANTED_IN_BOOT_4)
            .noneMatch(name -> ClassUtils.isPresent(name, loader));
  }
}
