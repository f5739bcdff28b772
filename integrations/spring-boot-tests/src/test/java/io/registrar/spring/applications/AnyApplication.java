package io.registrar.spring.applications;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.TextWebSocketHandler;
import reactor.core.publisher.Mono;

/** Is whatever its class path makes it, and prints its server and its port. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class AnyApplication {
  public static void main(String[] arguments) throws Exception {
    ApplicationContext context = SpringApplication.run(AnyApplication.class, arguments);
    String port = context.getEnvironment().getProperty("local.server.port", "0");
    System.out.println(
        "runs " + (port.equals("0") ? withoutServer(context) : server(context)) + " " + port);
  }

  private static String withoutServer(ApplicationContext context) {
    return context.getEnvironment().getClass().getName().contains("Servlet") ? "servlets" : "none";
  }

  /** By reflection, because Boot 4 has moved these types. */
  private static String server(ApplicationContext context) throws Exception {
    Object server = ClassUtils.getMethod(context.getClass(), "getWebServer").invoke(context);
    return server.getClass().getSimpleName().replaceFirst("(Servlet)?WebServer", "");
  }

  @ConditionalOnClass(name = "org.springframework.web.reactive.DispatcherHandler")
  static class ReactiveGreeting {
    @Bean
    SimpleUrlHandlerMapping greeting() {
      WebSocketHandler handler = to -> to.send(Mono.just(to.textMessage("hello")));
      return new SimpleUrlHandlerMapping(Map.of("/greeting", handler), -1);
    }
  }

  /** The tests' Tomcat and Jetty lack their support for WebSockets. */
  @ConditionalOnClass(name = "io.undertow.Undertow", value = EnableWebSocket.class)
  @EnableWebSocket
  static class ServletGreeting implements WebSocketConfigurer {
    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
      var handler =
          new TextWebSocketHandler() {
            @Override
            public void afterConnectionEstablished(WebSocketSession to) throws Exception {
              to.sendMessage(new TextMessage("hello"));
            }
          };
      registry.addHandler(handler, "/greeting");
      registry.addHandler(handler, "/sockjs").withSockJS();
    }
  }
}
