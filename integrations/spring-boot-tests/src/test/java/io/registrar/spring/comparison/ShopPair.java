package io.registrar.spring.comparison;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.session.MapSessionRepository;

/** A leader and a standby on one replicated log, with their sessions in one map. */
final class ShopPair implements AutoCloseable {
  private final Setup setup;
  private final List<ConfigurableApplicationContext> instances = new ArrayList<>();
  private @Nullable BrowserSession user;
  private int number;

  ShopPair(Setup setup) {
    this.setup = setup;
  }

  /** Does not wait for the election. */
  void start(Path work) {
    var sessions = new MapSessionRepository(new ConcurrentHashMap<>());
    String members = "1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    for (int id = 1; id <= 2; id++) {
      List<String> arguments = new ArrayList<>(setup.arguments());
      arguments.add("--registrar.storage=replicated_log");
      arguments.add("--registrar.work-dir=" + work.resolve(setup + "-" + id));
      arguments.add("--registrar.options.log-replica-id=" + id);
      arguments.add("--registrar.options.log-members=" + members);
      arguments.add("--registrar.options.log-election-timeout=8s"); // the lead must not move
      var application = new SpringApplication(Shop.class);
      application.addInitializers(
          (GenericApplicationContext context) -> {
            setup.addServerTo(context);
            context.registerBean(MapSessionRepository.class, () -> sessions);
          });
      instances.add(application.run(arguments.toArray(String[]::new)));
    }
  }

  void awaitLeader() throws Exception {
    await()
        .atMost(Duration.ofMinutes(2))
        .pollDelay(Duration.ZERO)
        .until(
            () ->
                instances.stream().allMatch(one -> elector(one).health().isInOrder())
                    && instances.stream().anyMatch(ShopPair::leads));
    instances.sort(Comparator.comparing(one -> !leads(one)));
    user = BrowserSession.ofUser(setup, port(instances.get(1)));
  }

  Comparison compare(Sample sample) throws Exception {
    number++;
    return new Comparison(sample, send(sample, instances.get(0)), send(sample, instances.get(1)));
  }

  private Observation send(Sample sample, ConfigurableApplicationContext to) throws Exception {
    Login login = sample.get(Dimension.LOGIN);
    boolean guest = login == Login.LOGIN_FORM || login == Login.SESSION_OF_A_GUEST;
    Message message =
        Message.of(
            sample, number, guest ? BrowserSession.ofGuest(setup, port(to)) : requireNonNull(user));
    Reply reply = message.sendTo(port(to));
    return new Observation(
        message, port(to), reply, calls(instances.get(0)), calls(instances.get(1)).size());
  }

  List<Map<String, String>> lateCalls() {
    return instances.stream()
        .flatMap(one -> one.getBean(ShopController.class).lateCalls().stream())
        .toList();
  }

  private List<Map<String, String>> calls(ConfigurableApplicationContext instance) {
    return instance.getBean(ShopController.class).takeCalls(number);
  }

  private static LeaderElector elector(ConfigurableApplicationContext instance) {
    return instance.getBean(LeaderElector.class);
  }

  private static boolean leads(ConfigurableApplicationContext instance) {
    return elector(instance).registrar().isPresent();
  }

  private static int port(ConfigurableApplicationContext instance) {
    return instance.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
  }

  /** Both stand down, the leader last, while the log still has its majority to record that. */
  @Override
  public void close() {
    Collections.reverse(instances);
    instances.forEach(one -> elector(one).standDown());
    instances.forEach(ConfigurableApplicationContext::close);
  }
}
