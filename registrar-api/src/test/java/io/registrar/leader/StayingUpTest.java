package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.ClaimingStorage;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Codec;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Faults of code that is not the library's, after which the elector must go on. */
@Execution(ExecutionMode.CONCURRENT)
class StayingUpTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<Boolean> goOn = new CompletableFuture<>();

  @AfterEach
  void release() {
    goOn.complete(true);
  }

  private ElectorBuilder limited(StorageSource source) {
    return LeaderElector.on("memory", work, source)
        .options(it -> it.operationLimit(Duration.ofSeconds(1)));
  }

  @Test
  @Tag("slow")
  void aWorkLoopThatFailsAtTheOperationLimitLeadsAgain() throws Exception {
    AtomicInteger terms = new AtomicInteger();
    LeaderListener workLoop =
        registrar -> {
          if (terms.incrementAndGet() == 1) {
            registrar.applyAndWait(edit -> goOn.join()).result();
          }
        };
    try (LeaderElector elector = limited(memory::open).listener(workLoop).start()) {
      await().atMost(LONG).until(() -> terms.get() == 2 || elector.ended().isDone());
      assertThat(elector.health()).isEqualTo(new LeaderHealth(LeaderHealth.State.LEADING, ""));
      assertThat(elector.warnings())
          .singleElement()
          .asString()
          .contains("an operation has not returned");
      goOn.complete(true);
      await().atMost(LONG).until(() -> elector.warnings().isEmpty());
    }
  }

  @Test
  @Tag("slow")
  void aTakeoverThatIsSlowButAdvancesIsLeftAlone() throws Exception {
    RecordType<String> quick = RecordType.json("text", String.class, it -> it);
    try (Registrar first =
        Registrar.recover(
            memory.open(), RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build())) {
      for (int i = 0; i < 30; i++) {
        String text = "t" + i;
        first
            .applyAndWait(
                edit -> {
                  edit.put(quick, text);
                  return true;
                })
            .result();
      }
    }
    AtomicInteger decoded = new AtomicInteger();
    Codec<String> slow =
        new Codec<>() {
          @Override
          public String decode(byte[] bytes) {
            decoded.incrementAndGet();
            Uninterruptibly.sleep(Duration.ofMillis(100));
            return quick.codec().decode(bytes);
          }

          @Override
          public byte[] encode(String value, byte[] previous) {
            return quick.codec().encode(value, previous);
          }
        };
    StorageSource withoutElection = () -> new ClaimingStorage(memory.open());
    try (LeaderElector elector =
        limited(withoutElection).types(RecordType.of("text", slow, it -> it)).start()) {
      elector.awaitLead(LONG);
      assertThat(decoded).as("one takeover").hasValue(30);
    }
  }

  @Test
  void aCampaignThatThrowsIsRepeated() throws Exception {
    AtomicInteger campaigns = new AtomicInteger();
    StorageSource source =
        () ->
            new ForwardingStorage(memory.open()) {
              @Override
              public Election election() throws StorageException {
                Election real = super.election();
                return new Election() {
                  @Override
                  public Optional<Leadership> campaign(Candidate who, Duration timeout)
                      throws StorageException {
                    if (campaigns.incrementAndGet() <= 2) {
                      throw new IllegalStateException("a fault of the backend");
                    }
                    return real.campaign(who, timeout);
                  }

                  @Override
                  public Optional<Candidate> leader(Duration timeout) throws StorageException {
                    return real.leader(timeout);
                  }
                };
              }
            };
    try (LeaderElector elector = limited(source).start()) {
      elector.awaitLead(LONG);
      assertThat(elector.warnings())
          .containsExactly(
              "the election has thrown java.lang.IllegalStateException; the log shows where");
    }
  }

  @Test
  @Tag("slow")
  void closingALeaderThatIsStuckWithoutALimitFreesItsLease() throws Exception {
    LeaderElector stuck = LeaderElector.on("memory", work.resolve("1"), memory::open).start();
    stuck.awaitLead(LONG).apply(edit -> goOn.join());
    try (LeaderElector next = LeaderElector.on("memory", work.resolve("2"), memory::open).start()) {
      var closing =
          new FutureTask<>(
              () -> {
                stuck.standDown();
                stuck.close();
              },
              true);
      new Thread(closing).start();
      assertThat(closing).succeedsWithin(Duration.ofSeconds(35));
      next.awaitLead(LONG);
    }
  }

  @Test
  void theStandingAndTheHealthAgreeOnAStandby() throws Exception {
    try (LeaderElector leader =
        LeaderElector.on("memory", work.resolve("1"), memory::open).start()) {
      leader.awaitLead(LONG);
      try (LeaderElector standby =
          LeaderElector.on("memory", work.resolve("2"), memory::open).start()) {
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        assertThat(ElectorView.of(standby).standing().troubles()).isEmpty();
      }
    }
  }
}
