package io.registrar.leader;

import static io.registrar.internal.elector.term.BareTerm.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.Succession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingStorage;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an elector does and says so that the lead passes to a master that can use it. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HandOverTest {
  private static final Duration YIELDS = Duration.ofSeconds(10);

  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<BooleanSupplier> refusal = new CompletableFuture<>();
  private final CompletableFuture<Succession.HandOver> handOver = new CompletableFuture<>();
  private final AtomicInteger campaigns = new AtomicInteger();
  private final AtomicInteger questions = new AtomicInteger();
  private volatile Answer answer = Answer.NOBODY;
  @TempDir private Path work;

  enum Answer {
    NOBODY,
    UNREACHABLE,
    FAULT,
    ANOTHER
  }

  @ParameterizedTest
  @EnumSource(names = "ANOTHER", mode = EnumSource.Mode.EXCLUDE)
  void itStaysOutUntilAnotherHasLed(Answer meanwhile) throws Exception {
    try (LeaderElector elector = builder().start()) {
      elector.awaitLead(LONG);
      answer = meanwhile;
      questions.set(0);
      Deadline yielding = Deadline.after(YIELDS);
      elector.handOver();
      eventually(() -> questions.get() > 1 || campaigns.get() > 1);
      assertThat(campaigns.get() == 1 || yielding.hasPassed()).as("it has stayed out").isTrue();

      answer = Answer.ANOTHER;
      eventually(() -> campaigns.get() > 1);
    }
  }

  @Test
  void withoutAnElectionNothingHappens() throws Exception {
    try (LeaderElector elector = LeaderElector.on("memory", work, InMemoryStorage::new).start()) {
      Registrar term = elector.awaitLead(LONG);
      elector.handOver();
      assertThat(elector.registrar()).containsSame(term);
    }
  }

  @Test
  void theElectionCanEndATermOnceItHasNamedTheSuccessor() throws Exception {
    var master = new RecordingMaster();
    try (var elector = builder().afterLostLead(AfterLostLead.EXIT).listener(master).start()) {
      Registrar term = master.awaitLead();
      List<Optional<Registrar>> atNaming = new ArrayList<>();
      handOver.get().ifLeading(() -> atNaming.add(elector.registrar()));
      assertThat(atNaming).containsExactly(Optional.of(term));
      assertThat(master.awaitStop(1).next()).isEqualTo(LeaderEnd.Next.STANDS_BY);
    }
  }

  @Test
  void aMasterRefusesTheLeadWhileItIsOutOfOrder() throws Exception {
    try (LeaderElector elector = builder().start()) {
      elector.awaitLead(LONG);
      BooleanSupplier refuses = refusal.getNow(null);
      assertThat(refuses.getAsBoolean()).isFalse();
      try (Watch trouble = elector.outOfOrder("its cache is cold")) {
        assertThat(refuses.getAsBoolean()).isTrue();
      }
      assertThat(refuses.getAsBoolean()).isFalse();
    }
  }

  @Test
  void aMasterThatNeverLeadsRefusesThoughItIsInOrder() throws Exception {
    try (LeaderElector leader =
            LeaderElector.on("memory", work.resolve("a"), memory::open).start();
        LeaderElector elector = builder().neverLead().start()) {
      leader.awaitLead(LONG);
      eventually(() -> refusal.isDone() && elector.health().isInOrder());
      assertThat(refusal.get().getAsBoolean()).isTrue();
    }
  }

  private static void eventually(BooleanSupplier condition) {
    await().pollInterval(Duration.ofMillis(5)).atMost(LONG).until(condition::getAsBoolean);
  }

  private ElectorBuilder builder() {
    return LeaderElector.on("memory", work, this::open);
  }

  private Storage open() throws StorageException {
    Storage storage = memory.open();
    Election election = new Talking(storage.election());
    return new ForwardingStorage(storage) {
      @Override
      public Election election() {
        return election;
      }
    };
  }

  private final class Talking implements Election, Succession {
    private final Election real;

    Talking(Election real) {
      this.real = real;
    }

    @Override
    public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
        throws StorageException {
      campaigns.incrementAndGet();
      return real.campaign(candidate, timeout);
    }

    @Override
    public Optional<Candidate> leader(Duration timeout) throws StorageException {
      questions.incrementAndGet();
      return switch (answer) {
        case NOBODY -> Optional.empty();
        case UNREACHABLE -> throw new UnavailableException("the election is away");
        case FAULT -> throw new IllegalStateException("the election is broken");
        case ANOTHER -> Optional.of(new Candidate("another", ""));
      };
    }

    @Override
    public void refuseWhile(BooleanSupplier refuses) {
      refusal.complete(refuses);
    }

    @Override
    public void handOverWith(HandOver endTerm) {
      handOver.complete(endTerm);
    }

    @Override
    public boolean leaderResigned() {
      return true;
    }

    @Override
    public boolean wouldRefuse(int member) {
      return false;
    }

    @Override
    public int member() {
      return 1;
    }
  }
}
