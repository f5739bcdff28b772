package io.registrar.internal.elector.named;

import static io.registrar.internal.elector.named.Instances.ADD;
import static io.registrar.internal.elector.named.Instances.LONG;
import static io.registrar.internal.elector.named.Instances.calls;
import static io.registrar.internal.elector.named.Instances.count;
import static io.registrar.internal.elector.named.Instances.lost;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Outcome;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.Instances.Counter;
import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rule of calls, under drawn faults of the link, the storage and the election. */
class FaultyLinkTest {
  private Instances instances;

  @BeforeEach
  void begin(@TempDir Path work) {
    instances = new Instances(work);
  }

  @AfterEach
  void end() {
    instances.close();
  }

  private static final int CALLERS = 12;

  private final long seed = ThisRun.seed(1);
  private final Random random = new Random(seed);
  private final Queue<CallMessage> late = new ConcurrentLinkedQueue<>();

  @Test
  @Tag("slow")
  void eachCountIsThatOfItsAcknowledgedCalls() throws Exception {
    List<LeaderElector> all =
        List.of(instances.start(ADD), instances.start(ADD), instances.start(ADD));
    all.forEach(it -> calls(it).sendThrough(this::faulty));
    ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
    try {
      List<Future<Long>> acknowledged = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        LeaderElector own = all.get(i % all.size());
        String id = "c" + i;
        acknowledged.add(threads.submit(() -> keepAdding(own, id)));
      }
      for (Future<Long> caller : acknowledged) {
        caller.get();
      }
      instances.doubtNextCommit.set(false);
      await().atMost(LONG).until(() -> all.stream().anyMatch(it -> setClosed(it, false)));
      late.forEach(call -> LeaderLink.inProcess(call).join());

      for (int i = 0; i < CALLERS; i++) {
        assertThat(count(all.get(0), "c" + i))
            .as("seed %s", seed)
            .isEqualTo(acknowledged.get(i).get());
      }
      assertThat(all.stream().mapToLong(it -> calls(it).counts.settles()).sum()).isPositive();
    } finally {
      threads.shutdownNow();
    }
  }

  /** Any exception fails the test, since a leader is always reached in time. */
  private long keepAdding(LeaderElector own, String id) throws Exception {
    long applied = 0;
    for (int i = 0; i < ThisRun.cases(40); i++) {
      switch (random.nextInt(160)) {
        case 0 -> instances.memory.depose();
        case 1 -> instances.doubtNextCommit.set(true);
        default -> setClosed(own, random.nextInt(5) == 0);
      }
      if (own.applyAndWait(ADD, id, LONG) instanceof Outcome.Applied<Long> it) {
        applied++;
        assertThat(it.result()).as("seed %s", seed).isEqualTo(applied);
      }
    }
    return applied;
  }

  /** False unless this master leads, and has done it. */
  private static boolean setClosed(LeaderElector elector, boolean closed) {
    return elector
        .registrar()
        .map(
            leads ->
                leads
                    .apply(
                        edit -> {
                          if (closed) {
                            edit.put(Counter.TYPE, new Counter("closed", 0));
                          } else {
                            edit.remove(Counter.TYPE, "closed");
                          }
                          return true;
                        })
                    .handle((outcome, failure) -> failure == null)
                    .join())
        .orElse(false);
  }

  private CompletableFuture<Reply> faulty(CallMessage call) {
    CallMessage overdue = random.nextInt(4) == 0 ? late.poll() : null;
    if (overdue != null) {
      LeaderLink.inProcess(overdue).join();
    }
    return switch (random.nextInt(12)) {
      case 0 -> lost();
      case 1 -> LeaderLink.inProcess(call).thenCompose(reply -> lost());
      case 2 -> {
        late.add(call);
        yield lost();
      }
      default -> LeaderLink.inProcess(call);
    };
  }
}
