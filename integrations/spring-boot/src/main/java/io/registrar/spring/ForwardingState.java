package io.registrar.spring;

import io.registrar.spring.internal.RegistrarProperties;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

/** Whether forwarding is what {@code registrar.forward.enabled} says. */
enum ForwardingState {
  OFF(""),
  ON(""),
  WITHOUT_MVC(
      "off, although registrar.forward.enabled is true: it needs a web server with Spring MVC."
          + " A standby does not pass writes on to the leader."),
  BUILT_WITHOUT(
      "off, although registrar.forward.enabled is true: it was not when the beans were chosen."
          + " Set it for the AOT build too. A standby does not pass writes on to the leader."),
  BUILT_WITH(
      "on, although registrar.forward.enabled is false: it was true when the beans were chosen."
          + " Turn it off for the AOT build too.");

  private static final Logger LOG = LoggerFactory.getLogger(ForwardingState.class);

  private final String surprise;

  ForwardingState(String surprise) {
    this.surprise = surprise;
  }

  static ForwardingState of(ApplicationContext context) {
    boolean asked = context.getBean(RegistrarProperties.class).forward().enabled();
    if (context.containsLocalBean("registrarForwardingFilter")) {
      return asked ? ON : BUILT_WITH;
    } else if (!asked) {
      return OFF;
    }
    return context.containsLocalBean("registrarArgumentResolver") ? BUILT_WITHOUT : WITHOUT_MVC;
  }

  Optional<String> surprise() {
    return Optional.of(surprise).filter(text -> !text.isEmpty());
  }

  void log(String address) {
    if (this == ON) {
      LOG.info("the others forward to this instance at {}", address);
    }
    surprise().ifPresent(text -> LOG.warn("forwarding is {}", text));
  }
}
