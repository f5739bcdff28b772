package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.record.RecordType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.test.context.TestContextManager;

/** Whole applications. */
class StarterLifecycleTest {
  record Flag(String name) {
    static final RecordType<Flag> TYPE = RecordType.json("flag", Flag.class, Flag::name);
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Plain {
    @Bean
    RecordType<Flag> flags() {
      return Flag.TYPE;
    }
  }

  @SpringBootTest(classes = Plain.class)
  static class UnconfiguredTest {}

  @Test
  void aTestLeadsInMemoryEvenAfterAPause() {
    var test = new TestContextManager(UnconfiguredTest.class).getTestContext();
    try (var context = (ConfigurableApplicationContext) test.getApplicationContext()) {
      LeaderElector elector = context.getBean(LeaderElector.class);
      assertThat(elector.registrar()).isPresent();
      assertThat(ElectorView.of(elector).placement().options().types()).contains(Flag.TYPE);
      context.pause();
      context.restart();
      assertThat(elector.registrar()).isPresent();
      var wanted = new LockConfiguration(Instant.now(), "a", Duration.ofMinutes(1), Duration.ZERO);
      context.getBean(LockProvider.class).lock(wanted).orElseThrow().unlock();
    }
  }

  /** Blocks while it leads, and notes whether the web server listens. */
  record Blocking(LeaderElector elector, Environment environment, List<String> seen)
      implements LeaderListener {
    @Override
    public void startLeading(Registrar registrar) throws Exception {
      seen.add("starts, web server " + webServer() + ", at " + registrar.master().address());
      new CountDownLatch(1).await();
    }

    @Override
    public void stopLeading(LeaderEnd why) {
      seen.add("stops, web server " + webServer());
    }

    private String webServer() {
      int port = environment.getRequiredProperty("local.server.port", Integer.class);
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return "up";
      } catch (IOException e) {
        return e.toString();
      }
    }
  }

  static class TwoListeners {
    @Bean
    Blocking first(LeaderElector elector, Environment environment) {
      return new Blocking(elector, environment, new CopyOnWriteArrayList<>());
    }

    @Bean
    Blocking second(LeaderElector elector, Environment environment) {
      return first(elector, environment);
    }
  }

  @Test
  void listenersLeadSideBySideWhileTheWebServerListens() throws Exception {
    List<Blocking> listeners;
    String address;
    try (var context = run(TwoListeners.class, "--server.port=0")) {
      listeners = List.copyOf(context.getBeansOfType(Blocking.class).values());
      address = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
      assertThat(listeners.get(0).elector.leader().orElseThrow().address()).isEqualTo(address);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> listeners.stream().noneMatch(one -> one.seen.isEmpty()));
    }
    List<String> expected = List.of("starts, web server up, at " + address, "stops, web server up");
    assertThat(listeners).extracting(Blocking::seen).containsExactly(expected, expected);
  }

  static class FailingListener {
    @Bean
    LeaderListener failing() {
      return registrar -> {
        throw new IllegalStateException("no licence");
      };
    }
  }

  @Test
  void anEndedElectorBreaksLiveness() {
    try (var context = run(FailingListener.class, "--spring.main.web-application-type=none")) {
      ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> availability.getLivenessState() == LivenessState.BROKEN);
      var health = context.getBean("registrarHealthIndicator", HealthIndicator.class).health();
      assertThat(health.getStatus()).isEqualTo(Status.DOWN);
      assertThat(health.getDetails().toString()).contains("no licence");
    }
  }

  static class OneOff {
    @Bean
    CommandLineRunner command() {
      return arguments -> {};
    }
  }

  @Test
  void withoutAWebServerOnlyACommandExitsByItself() {
    String noWeb = "--spring.main.web-application-type=none";
    await().atMost(Duration.ofMinutes(1)).until(() -> !isKeptAlive());
    try (var context = run(OneOff.class, noWeb)) {
      assertThat(isKeptAlive()).isFalse();
    }
    try (var context = run(Plain.class, noWeb)) {
      assertThat(isKeptAlive()).isTrue();
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> !isKeptAlive());
  }

  private static boolean isKeptAlive() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("registrar-keep-alive") && !thread.isDaemon());
  }

  private static ConfigurableApplicationContext run(Class<?> beans, String argument) {
    return new SpringApplication(Plain.class, beans)
        .run("--registrar.storage=in_memory", "--server.address=127.0.0.1", argument);
  }
}
