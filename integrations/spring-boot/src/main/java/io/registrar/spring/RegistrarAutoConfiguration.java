package io.registrar.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.registrar.internal.elector.term.ListenerList;
import io.registrar.internal.elector.view.StarterHooks;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderHealth;
import io.registrar.leader.LeaderListener;
import io.registrar.micrometer.RegistrarMeters;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.spi.UnavailableException;
import io.registrar.spring.internal.RegistrarProperties;
import io.registrar.spring.internal.WebAddress;
import io.registrar.spring.internal.forward.ForwardingBeans;
import java.io.IOException;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.util.Assert;

/** The elector exists early, for injection, but starts after the web server and stops before it. */
@AutoConfiguration
@ConditionalOnMissingBean(LeaderElector.class)
@EnableConfigurationProperties(RegistrarProperties.class)
@Import({Boot3Health.class, MvcBeans.class, ForwardingBeans.class})
final class RegistrarAutoConfiguration implements SmartLifecycle {

  private final CompletableFuture<String> address = new CompletableFuture<>();
  private final ApplicationContext context;
  private volatile List<LeaderListener> listeners =
      List.of(); // set later: they may need the elector

  RegistrarAutoConfiguration(ApplicationContext context) {
    this.context = context;
  }

  @Bean
  LeaderElector leaderElector(
      RegistrarProperties given,
      List<RecordType<?>> types,
      List<Migration> migrations,
      ObjectProvider<Consumer<ElectorBuilder>> adjustments) {
    ElectorBuilder builder =
        ElectorProperties.builder(given, context)
            .types(types.toArray(RecordType<?>[]::new))
            .migrations(migrations.toArray(Migration[]::new))
            .address(address)
            .listener(new ListenerList(() -> listeners));
    if (given.version().isEmpty()) { // Boot takes this one from the jar's manifest
      builder.version(context.getEnvironment().getProperty("spring.application.version", ""));
    }
    adjustments.orderedStream().forEach(adjustment -> adjustment.accept(builder));
    return builder.start();
  }

  /**
   * To find a post-processor's argument, Spring would create factory beans before it can inject.
   */
  @Bean
  static ClosingListener registrarClosingListener() {
    return new ClosingListener();
  }

  private LeaderElector elector() {
    return context.getBean("leaderElector", LeaderElector.class);
  }

  @Override
  public void start() {
    Assert.state(!address.isDone(), "an elector cannot start again; create a new context");
    LeaderElector elector = elector();
    StarterHooks hooks = StarterHooks.of(elector);
    RegistrarProperties given = context.getBean(RegistrarProperties.class);
    listeners = context.getBeanProvider(LeaderListener.class).orderedStream().toList();
    ScopedListeners.refuseAmong(listeners);
    try {
      if (!given.admin().isEmpty()) {
        AdminOpening.open(elector, given.admin(), context);
      }
      address.complete(
          given.address().isEmpty() ? WebAddress.of(context.getEnvironment()) : given.address());
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("check registrar.admin and registrar.address: " + e, e);
    }
    hooks.requireOwnRegistry();
    WebAddress.warnOfOwnName(context.getEnvironment());
    ForwardingState.of(context).log(address.join());
    if (given.storage().equals("in_memory")) { // so that a test can begin at once
      awaitLead(elector);
    }
  }

  static void awaitLead(LeaderElector elector) {
    try {
      elector.awaitLead(Duration.ofMinutes(1));
    } catch (UnavailableException e) {
      LoggerFactory.getLogger(RegistrarAutoConfiguration.class)
          .warn("the registry in memory is not led", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @EventListener // no earlier, or Boot would overwrite the state when it has started
  void reportTheEnd(ApplicationReadyEvent event) {
    if (event.getApplicationContext() == context) {
      elector().ended().thenAccept(this::ended);
      KeepAlive.untilTheEnd(elector(), context);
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
    ApplicationStop.begin(context, elector());
  }

  @Override
  public boolean isRunning() {
    return address.isDone() && elector().health().state() != LeaderHealth.State.ENDED;
  }

  @Override // from Spring 7 on
  public boolean isPauseable() {
    return false; // the test framework would stop a cached context's elector
  }

  @ConditionalOnClass(HealthIndicator.class)
  static final class ActuatorHealth {
    @Bean
    @ConditionalOnEnabledHealthIndicator("registrar")
    HealthIndicator registrarHealthIndicator(LeaderElector elector, ApplicationContext context) {
      ForwardingState forwarding = ForwardingState.of(context);
      return () -> {
        HealthReport now = HealthReport.of(elector, forwarding);
        return Health.status(now.status()).withDetails(now.details()).build();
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
