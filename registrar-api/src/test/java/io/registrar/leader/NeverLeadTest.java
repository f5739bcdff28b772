package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Election;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master that stays out of the election for good. */
class NeverLeadTest {
  private static final Duration SOON = Duration.ofMinutes(2);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final FaultInjectingStorage storage = new FaultInjectingStorage(memory::open);

  @Test
  @Tag("slow")
  void itFollowsThroughAnOutageAndAReopeningWithoutACampaign() throws Exception {
    try (var web = web()) {
      await().atMost(SOON).until(() -> web.health().isInOrder());
      memory.cutOff();
      await().atMost(SOON).until(() -> !web.health().isInOrder());
      memory.reconnect();
      storage.inject("leader", new ClosedException("its replica has failed"));
      await().atMost(SOON).until(() -> storage.opened.get() == 2 && web.health().isInOrder());

      try (var worker = worker()) {
        long version = worker.awaitLead(SOON).registry().version();
        assertThat(web.current(SOON).version()).isEqualTo(version);
      }
      assertThatThrownBy(() -> web.awaitLead(SOON)).hasMessageContaining("never leads");
      assertThat(storage.calls).doesNotContain("campaign", "acquire");
    }
  }

  @Test
  @Tag("slow")
  void itWarnsWhileNobodyLeadsAndDoesNotLeadForARepair() {
    try (var web = web();
        var member =
            LeaderElector.on("memory", work.resolve("member"), () -> withMembers(memory.open()))
                .neverLead()
                .start()) {
      assertThat(web.warnings()).isEmpty();
      assertThatThrownBy(
              () ->
                  ElectorView.of(web)
                      .repair()
                      .run(edit -> true, Principal.MASTER, Duration.ofSeconds(3)))
          .isInstanceOf(UnavailableException.class);
      await().atMost(SOON).until(() -> web.warnings().toString().contains("no leader"));
      assertThat(web.warnings().toString()).doesNotContain("disk");
      await().atMost(SOON).until(() -> member.warnings().toString().contains("no leader"));
      assertThat(member.warnings().toString())
          .contains("new disk", "without neverLead(), registrar.never-lead or --never_lead");
      assertThat(web.health().isInOrder()).isTrue();
      try (var worker = worker()) {
        await()
            .atMost(SOON)
            .until(() -> worker.registrar().isPresent() && web.warnings().isEmpty());
      }
    }
  }

  /**
   * The log's election goes on naming a leader, and tells of the failure only when it is checked.
   */
  @Test
  void itReopensAStorageWhoseReplicaHasFailed() {
    AtomicInteger opened = new AtomicInteger();
    StorageSource source =
        () -> {
          boolean failed = opened.incrementAndGet() == 1;
          return new ForwardingStorage(memory.open()) {
            @Override
            public Election election() throws StorageException {
              return failed ? ofAFailedReplica(super.election()) : super.election();
            }
          };
        };
    try (var web = LeaderElector.on("memory", work, source).neverLead().start()) {
      await().atMost(SOON).until(() -> opened.get() == 2 && web.health().isInOrder());
    }
  }

  private static Election ofAFailedReplica(Election plain) {
    return (Election)
        Proxy.newProxyInstance(
            Election.class.getClassLoader(),
            new Class<?>[] {Election.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("failIfReopeningIsDue")) {
                throw new ClosedException("its replica has failed");
              }
              return method.invoke(plain, arguments);
            });
  }

  @Test
  void aStorageWithoutAnElectionRefusesIt() {
    try (var web = LeaderElector.on("in_memory", work, Map.of()).neverLead().start()) {
      assertThat(web.ended()).succeedsWithin(SOON);
      assertThat(web.health().explanation()).contains("no election", "neverLead");
    }
  }

  private static Storage withMembers(Storage plain) {
    return (Storage)
        Proxy.newProxyInstance(
            Storage.class.getClassLoader(),
            new Class<?>[] {Storage.class, MembershipAdmin.class},
            (proxy, method, arguments) -> {
              try {
                if (method.getName().equals("membershipAdmin")) {
                  return Optional.of(proxy);
                }
                return method.getName().equals("members")
                    ? List.of()
                    : method.invoke(plain, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private LeaderElector web() {
    return LeaderElector.on("memory", work.resolve("web"), storage).neverLead().start();
  }

  private LeaderElector worker() {
    return LeaderElector.on("memory", work.resolve("worker"), memory::open).start();
  }
}
