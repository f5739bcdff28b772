package io.registrar.spring.internal.jetty;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Gives WebSocket handshakes the upgrade strategy that they would have without the admin port's
 * Jetty. Spring chooses it from the class path, in constructors that applications call too. It has
 * no setter, and a configurer of ours would collide with the application's, so the field is set.
 */
final class OwnWebSockets implements BeanPostProcessor {
  private static final String REACTIVE = "org.springframework.web.reactive.socket.server.";
  private static final String SERVLET = "org.springframework.web.socket.";
  private static final String JETTY_FACTORY =
      "org.springframework.boot.web.embedded.jetty.ConfigurableJettyWebServerFactory";

  private final ApplicationContext context;

  OwnWebSockets(ApplicationContext context) {
    this.context = context;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    try {
      visit(bean);
    } catch (RuntimeException e) { // newer JDKs deny setting a final field
      LoggerFactory.getLogger(OwnWebSockets.class)
          .warn(
              "the WebSockets of the bean {} keep Jetty's RequestUpgradeStrategy; if they fail, give them your server's",
              name,
              e);
    }
    return bean;
  }

  /**
   * Replaces the strategy in each handshake handler that this object is or holds. Spring shows a
   * post-processor only beans, and a handshake handler is seldom one: it usually sits in a field of
   * a handler mapping or an adapter. So this follows the fields of those known classes down to it.
   */
  private void visit(Object holder) {
    if (is(holder, REACTIVE + "support.WebSocketHandlerAdapter")) {
      visitField(holder, "webSocketService");
    } else if (is(holder, REACTIVE + "support.HandshakeWebSocketService")) {
      replace(holder, "upgradeStrategy", REACTIVE + "upgrade." + reactiveStrategy());
    } else if (is(holder, SERVLET + "server.support.WebSocketHandlerMapping")) {
      visitField(holder, "urlMap");
    } else if (is(holder, SERVLET + "server.support.WebSocketHttpRequestHandler")
        || is(holder, SERVLET + "sockjs.transport.handler.WebSocketTransportHandler")) {
      visitField(holder, "handshakeHandler");
    } else if (is(holder, SERVLET + "sockjs.support.SockJsHttpRequestHandler")) {
      visitField(holder, "sockJsService");
    } else if (is(holder, SERVLET + "sockjs.transport.TransportHandlingSockJsService")) {
      visitField(holder, "handlers");
    } else if (is(holder, SERVLET + "server.support.AbstractHandshakeHandler")) {
      replace(holder, "requestUpgradeStrategy", SERVLET + "server.standard." + servletStrategy());
    }
  }

  private void visitField(Object holder, String name) {
    field(holder, name).stream()
        .<Object>flatMap(it -> it instanceof Map<?, ?> map ? map.values().stream() : Stream.of(it))
        .forEach(this::visit);
  }

  private void replace(Object handshake, String name, String strategy) {
    boolean jettys =
        field(handshake, name)
            .filter(it -> it.getClass().getName().matches("org\\.springframework\\..*\\.Jetty\\w+"))
            .isPresent();
    if (jettys && !runsOnJetty() && has(strategy)) {
      Object own = BeanUtils.instantiateClass(load(strategy));
      new DirectFieldAccessor(handshake).setPropertyValue(name, own);
    }
  }

  /** Another version of Spring may have other fields, which must not stop the application. */
  private static Optional<Object> field(Object holder, String name) {
    var fields = new DirectFieldAccessor(holder);
    if (!fields.isReadableProperty(name)) {
      LoggerFactory.getLogger(OwnWebSockets.class)
          .warn(
              "{} has no field {}; if WebSockets fail, give them your server's"
                  + " RequestUpgradeStrategy, since Spring may have chosen Jetty's",
              holder.getClass().getName(),
              name);
      return Optional.empty();
    }
    return Optional.ofNullable(fields.getPropertyValue(name));
  }

  /** In the order of Spring's own choice; Spring 7 has no strategy for Undertow. */
  private String reactiveStrategy() {
    if (has("io.undertow.websockets.WebSocketProtocolHandshakeHandler")
        && has(REACTIVE + "upgrade.UndertowRequestUpgradeStrategy")) {
      return "UndertowRequestUpgradeStrategy";
    }
    return has("reactor.netty.http.server.HttpServerResponse")
        ? "ReactorNettyRequestUpgradeStrategy"
        : "StandardWebSocketUpgradeStrategy";
  }

  private String servletStrategy() {
    return has("io.undertow.websockets.jsr.ServerWebSocketContainer")
        ? "UndertowRequestUpgradeStrategy"
        : "StandardWebSocketUpgradeStrategy";
  }

  /** Without another server, or by a bean of the application's. */
  private boolean runsOnJetty() {
    return has(JETTY_FACTORY)
        && context.getBeanNamesForType(load(JETTY_FACTORY), true, false).length > 0;
  }

  /** By name, since the application may have neither of Spring's two WebSocket libraries. */
  private static boolean is(Object object, String type) {
    return Stream.<Class<?>>iterate(object.getClass(), it -> it != null, Class::getSuperclass)
        .anyMatch(it -> it.getName().equals(type));
  }

  private boolean has(String type) {
    return ClassUtils.isPresent(type, context.getClassLoader());
  }

  private Class<?> load(String type) {
    return ClassUtils.resolveClassName(type, context.getClassLoader());
  }
}
