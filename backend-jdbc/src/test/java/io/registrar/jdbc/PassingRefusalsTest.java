package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.jdbc.RefusingServer.Fault;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.StorageSource;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Masters whose database is read-only for a while, refuses their login, or withdraws a right. */
@Tag("slow")
class PassingRefusalsTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Candidate OTHER = new Candidate("other", "http://other:5050");

  @TempDir Path work;

  static Stream<Arguments> faults() {
    return LeaseSite.engines()
        .flatMap(engine -> Stream.of(Fault.values()).map(fault -> Arguments.of(engine, fault)));
  }

  static Stream<Arguments> faultsOfOpening() {
    return faults().filter(both -> both.get()[1] != Fault.RIGHTS);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aStandbyIsOutOfOrderWhileItCouldNotTakeOver(Engine engine, Fault fault) throws Exception {
    try (RefusingServer server = new RefusingServer(engine, fault);
        Storage other = server.open(SOON)) {
      Leadership lease = other.election().campaign(OTHER, SOON).orElseThrow();
      try (LeaderElector standby = LeaderElector.on("jdbc", work, server.options()).start()) {
        Deadline.after(SOON).await("it is in order", () -> standby.health().isInOrder());
        server.refuse();
        awaitWords(standby, server);
        server.admit();
        Deadline.after(SOON).await("it is in order again", () -> standby.health().isInOrder());
        lease.resign();
        write(standby.awaitLead(SOON));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("faultsOfOpening")
  void aRefusedReopeningIsWaitedOut(Engine engine, Fault fault) throws Exception {
    try (RefusingServer server = new RefusingServer(engine, fault);
        Storage other = server.open(SOON)) {
      Leadership lease = other.election().campaign(OTHER, SOON).orElseThrow();
      List<Storage> opened = new CopyOnWriteArrayList<>();
      AtomicInteger attempts = new AtomicInteger();
      StorageSource source =
          () -> {
            int attempt = attempts.incrementAndGet();
            Storage storage = server.open(attempt == 2 ? Duration.ofSeconds(2) : SOON);
            opened.add(storage);
            return storage;
          };
      try (LeaderElector standby = LeaderElector.on("jdbc", work, source).start()) {
        Deadline.after(SOON).await("it is in order", () -> standby.health().isInOrder());
        server.refuse();
        opened.get(0).close();
        Deadline.after(SOON)
            .await("it tries again or ends", () -> attempts.get() > 2 || standby.ended().isDone());
        assertThat(standby.ended()).isNotDone();
        assertThat(standby.health().explanation()).contains("cannot be opened");
        server.admit();
        lease.resign();
        write(standby.awaitLead(SOON));
      }
    }
  }

  @Test
  void aLeaderThatLosesARightStandsByUntilItHasItAgain() throws Exception {
    try (RefusingServer server = new RefusingServer(Engine.POSTGRESQL, Fault.RIGHTS);
        LeaderElector elector = LeaderElector.on("jdbc", work, server.options()).start()) {
      Registrar first = elector.awaitLead(SOON);
      server.refuse();
      assertThatThrownBy(() -> write(first)).hasMessageContaining(server.words());
      awaitWords(elector, server);
      server.admit();
      write(elector.awaitLead(SOON));
    }
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aFirstStartWaitsForAPrimaryUntilItsFetchTimeout(Engine engine) throws Exception {
    try (RefusingServer server = new RefusingServer(engine, Fault.READ_ONLY)) {
      server.refuse();
      try (LeaderElector patient = start(server, "patient", SOON.multipliedBy(4));
          LeaderElector hasty = start(server, "hasty", Duration.ofSeconds(4))) {
        LeaderEnd end = hasty.ended().get(SOON.toSeconds(), TimeUnit.SECONDS);
        assertThat(end.reason()).isEqualTo(LeaderEnd.Reason.CANNOT_OPEN);
        assertThat(end.next()).isEqualTo(LeaderEnd.Next.START_AGAIN);
        assertThat(end.explanation()).contains(" is refused: ", server.words());
        assertThat(end.cause()).containsInstanceOf(UnavailableException.class);
        server.admit();
        write(patient.awaitLead(SOON));
      }
    }
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aFirstStartWithAWrongPasswordDoesNotWait(Engine engine) throws Exception {
    try (RefusingServer server = new RefusingServer(engine, Fault.LOGIN)) {
      server.refuse();
      try (LeaderElector elector = start(server, "wrong", SOON.multipliedBy(4))) {
        LeaderEnd end = elector.ended().get(SOON.toSeconds(), TimeUnit.SECONDS);
        assertThat(end.next()).isEqualTo(LeaderEnd.Next.REPAIR);
        assertThat(end.explanation()).contains(" is refused: ", server.words());
        assertThat(end.cause()).containsInstanceOf(IncompatibleException.class);
      }
    }
  }

  private LeaderElector start(RefusingServer server, String name, Duration fetchTimeout) {
    return LeaderElector.on("jdbc", work.resolve(name), server.options())
        .options(options -> options.fetchTimeout(fetchTimeout))
        .start();
  }

  private static void awaitWords(LeaderElector elector, RefusingServer server) {
    Deadline.after(SOON)
        .await("it says why", () -> elector.health().explanation().contains(server.words()));
    assertThat(elector.ended()).isNotDone();
  }

  private static void write(Registrar registrar) throws Exception {
    AgentInfo info = new AgentInfo("host-1", 5051, Map.of(), Map.of());
    registrar.applyAndWait(new AdmitAgent("a1", info), Principal.MASTER).result();
  }
}
