package io.registrar.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderHealth;
import io.registrar.leader.LeaderListener;
import io.registrar.micrometer.RegistrarMeters;
import io.registrar.record.RecordType;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** The elector exists early, for injection, but starts after the web server and stops before it. */
@AutoConfiguration
@ConditionalOnMissingBean(LeaderElector.class)
@EnableConfigurationProperties(RegistrarProperties.class)
final class RegistrarAutoConfiguration implements SmartLifecycle {
  private final ListenerBeans beans = new ListenerBeans();
  private final CompletableFuture<String> address = new CompletableFuture<>();
  private final ApplicationContext context;

  RegistrarAutoConfiguration(ApplicationContext context) {
    this.context = context;
  }

  @Bean
  LeaderElector leaderElector(RegistrarProperties given, List<RecordType<?>> types) {
    Assert.hasText(given.storage(), "set registrar.storage, such as to replicated_log or jdbc");
    Map<String, String> settings = Map.of(); // so that a test need override only the storage
    if (!given.storage().equals("in_memory")) {
      Assert.hasText(given.workDir(), "set registrar.work-dir to this instance's own directory");
      settings = given.options();
    }
    return LeaderElector.on(given.storage(), Path.of(given.workDir()), settings)
        .name(given.name())
        .spelling(PropertySpelling.STORAGE)
        .types(types.toArray(RecordType<?>[]::new))
        .address(address)
        .listener(beans)
        .start();
  }

  private LeaderElector elector() {
    return context.getBean("leaderElector", LeaderElector.class);
  }

  @Override
  public void start() {
    Assert.state(!address.isDone(), "an elector cannot start again; create a new context");
    LeaderElector elector = elector();
    RegistrarProperties given = context.getBean(RegistrarProperties.class);
    beans.listeners = context.getBeanProvider(LeaderListener.class).orderedStream().toList();
    try {
      if (!given.admin().isEmpty()) {
        var has = ClassUtils.isPresent("io.registrar.admin.AdminServer", context.getClassLoader());
        Assert.state(has, "registrar.admin.* needs the dependency io.registrar:registrar-admin");
        AdminServer.start(
            elector, given.admin(), PropertySpelling.ADMIN); // closes with the elector
      }
      address.complete(given.address().isEmpty() ? web(context.getEnvironment()) : given.address());
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("check registrar.admin and registrar.address: " + e, e);
    }
    if (given.storage().equals("in_memory")) { // so that a test can begin at once
      awaitLead(elector);
    }
  }

  private void awaitLead(LeaderElector elector) {
    try {
      elector.awaitLead(Duration.ofMinutes(1));
    } catch (UnavailableException e) {
      LoggerFactory.getLogger(getClass()).warn("the registry in memory is not led", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String web(Environment settings) throws IOException, URISyntaxException {
    int port = settings.getProperty("local.server.port", Integer.class, 0);
    if (port <= 0) {
      return "";
    }
    InetAddress bound = InetAddress.getByName(settings.getProperty("server.address", "0.0.0.0"));
    String host = (bound.isAnyLocalAddress() ? InetAddress.getLocalHost() : bound).getHostAddress();
    boolean configured = Binder.get(settings).bind("server.ssl", Map.class).isBound();
    boolean tls = settings.getProperty("server.ssl.enabled", Boolean.class, configured);
    return new URI(tls ? "https" : "http", null, host, port, null, null, null).toString();
  }

  @EventListener // no earlier, or Boot would overwrite the state when it has started
  void reportTheEnd(ApplicationReadyEvent event) {
    if (event.getApplicationContext() == context) {
      elector().ended().thenAccept(this::ended);
    }
  }

  private void ended(LeaderEnd end) {
    if (end.reason() != LeaderEnd.Reason.CLOSED) {
      String message = "this instance cannot lead until it is restarted: " + end.explanation();
      LoggerFactory.getLogger(getClass()).error(message, end.cause().orElse(null));
      AvailabilityChangeEvent.publish(context, end, LivenessState.BROKEN);
    }
  }

  @Override
  public void stop() {
    elector().standDown();
  }

  @Override
  public boolean isRunning() {
    return address.isDone() && !elector().ended().isDone();
  }

  @Override
  public boolean isPauseable() {
    return false; // the test framework would stop a cached context's elector
  }

  @ConditionalOnClass(HealthIndicator.class)
  static final class ActuatorHealth {
    @Bean
    @ConditionalOnEnabledHealthIndicator("registrar")
    HealthIndicator registrarHealthIndicator(LeaderElector elector) {
      return () -> {
        LeaderHealth now = elector.health();
        var health = Health.up().withDetail("state", now.state());
        if (!now.isInOrder()) {
          health.status(now.state() == LeaderHealth.State.ENDED ? "DOWN" : "OUT_OF_SERVICE");
          health.withDetail("problem", now.explanation());
        }
        return health.build();
      };
    }
  }

  @ConditionalOnClass(MeterBinder.class)
  static final class ActuatorMeters {
    @Bean
    MeterBinder registrarMeterBinder(LeaderElector elector) {
      return registry -> {
        var meters = new RegistrarMeters(registry);
        elector.observe(meters);
        meters.watch(elector);
      };
    }
  }
}
