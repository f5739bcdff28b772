package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.base.value.MasterIds;
import io.registrar.internal.elector.view.StarterHooks;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Masters that say which application they belong to. */
class OtherApplicationTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  @ParameterizedTest
  @CsvSource({
    "orders, billing, true",
    "orders, orders, false",
    "'', billing, false",
    "orders, '', false"
  })
  void aStandbyWarnsOnlyIfBothAreNamedAndDiffer(String leaders, String own, boolean warns)
      throws Exception {
    try (LeaderElector leader = start("a", leaders)) {
      leader.awaitLead(LONG);
      try (LeaderElector standby = start("b", own)) {
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        assertThat(standby.leader().orElseThrow().application().orElse("")).isEqualTo(leaders);
        assertThat(standby.warnings())
            .hasSize(warns ? 1 : 0)
            .allSatisfy(it -> assertThat(it).contains("'orders'", "'billing'", "registrar.name"));
      }
    }
  }

  @Test
  void aRegistryThatIsSharedByDefaultIsNeverTakenFromAnotherApplication() throws Exception {
    LeaderElector orders = onAServer("a", "orders").start();
    orders.awaitLead(LONG);
    try (orders;
        LeaderElector billing = onAServer("b", "billing").start()) {
      assertThatThrownBy(((StarterHooks) billing)::requireOwnRegistry)
          .hasMessageContainingAll("'billing'", "'orders'", "registrar.name", "starts empty");
      assertThat(billing.health().explanation()).contains("last led by 'orders'");

      orders.close();

      assertThat(billing.ended().get(1, TimeUnit.MINUTES).explanation())
          .contains("last led by 'orders'");
    }
    try (LeaderElector again = onAServer("a", "orders").start()) {
      ((StarterHooks) again).requireOwnRegistry();
      again.awaitLead(LONG);
    }
  }

  @ParameterizedTest
  @CsvSource({"orders, billing, true", "'', billing, false", "orders, '', false"})
  void aNamedRegistryOrAnUnnamedApplicationIsNotRefused(String first, String next, boolean named)
      throws Exception {
    try (LeaderElector earlier = onAServer("a", first).start()) {
      earlier.awaitLead(LONG);
    }
    ElectorBuilder builder = onAServer("b", next);
    try (LeaderElector later = (named ? builder.name("registry") : builder).start()) {
      ((StarterHooks) later).requireOwnRegistry();
      assertThat(later.awaitLead(LONG).hasTerminated()).isFalse();
    }
  }

  @Test
  void aStartDoesNotWaitForAStorageThatIsAway() {
    StorageSource away =
        () -> {
          throw new UnavailableException("no route");
        };
    try (LeaderElector master =
        LeaderElector.on("jdbc", work, away).application("orders").start()) {
      ((StarterHooks) master).requireOwnRegistry();
      assertThat(master.health().explanation()).contains("no route");
    }
  }

  private ElectorBuilder onAServer(String directory, String application) {
    return LeaderElector.on("jdbc", work.resolve(directory), memory::open).application(application);
  }

  /** Earlier releases pass these ids on, so their form must not change. */
  @ParameterizedTest
  @CsvSource({"orders, orders", "a b@c/é, a+b%40c%2F%C3%A9"})
  void theNameFollowsTheRandomPartOfTheId(String name, String stored) {
    String id = MasterIds.draw(name);
    assertThat(id.substring(36)).isEqualTo("@" + stored);
    assertThat(MasterIds.applicationOf(id)).contains(name);
    assertThat(MasterIds.applicationOf("master@10.0.0.1:5050")).isEmpty();
  }

  private LeaderElector start(String directory, String application) {
    return LeaderElector.on("memory", work.resolve(directory), memory::open)
        .application(application)
        .start();
  }
}
