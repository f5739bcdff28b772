package io.registrar.internal.elector.named;

import static org.awaitility.Awaitility.await;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.CallMessage.Status;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Instances of a program that counts, on one {@link SharedMemory}. */
final class Instances implements AutoCloseable {
  static final Duration LONG = Duration.ofSeconds(60);

  record Counter(String id, long value) {
    static final RecordType<Counter> TYPE = RecordType.json("counter", Counter.class, Counter::id);
  }

  static final NamedOperation<String, Long> ADD =
      NamedOperation.of("add", String.class, Long.class, Instances::add);

  final SharedMemory memory = new SharedMemory();

  /** The next commit is stored, but its leader is not told. */
  final AtomicBoolean doubtNextCommit = new AtomicBoolean();

  private final Path work;
  private final List<LeaderElector> all = new ArrayList<>();

  Instances(Path work) {
    this.work = work;
  }

  /** Refuses while there is a counter named "closed". */
  static Operation<Long> add(String id) {
    return edit -> {
      if (edit.get(Counter.TYPE, "closed").isPresent()) {
        throw new Refusal(Refusal.Cause.CONFLICT, "closed: come back later");
      }
      long value = edit.get(Counter.TYPE, id).map(Counter::value).orElse(0L) + 1;
      edit.put(Counter.TYPE, new Counter(id, value));
      edit.audit("add", Counter.TYPE, id, "");
      return value;
    };
  }

  LeaderElector start(NamedOperation<?, ?>... operations) {
    return start(builder -> builder.operations(operations));
  }

  /** The first one leads. */
  LeaderElector start(UnaryOperator<ElectorBuilder> setup) {
    ElectorBuilder builder = LeaderElector.on("memory", work.resolve("m" + all.size()), this::open);
    LeaderElector elector = setup.apply(builder.types(Counter.TYPE)).start();
    all.add(elector);
    awaitLead(all.get(0));
    return elector;
  }

  static void awaitLead(LeaderElector elector) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(LONG)
        .until(() -> elector.registrar().isPresent());
  }

  private Storage open() throws StorageException {
    return new ForwardingStorage(memory.open()) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        return new ForwardingSession(super.acquire(owner, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration limit) throws StorageException {
            long version = super.commit(batch, limit);
            if (doubtNextCommit.getAndSet(false)) {
              throw new CommitUnknownException("the test has dropped the answer");
            }
            return version;
          }
        };
      }
    };
  }

  static Calls calls(LeaderElector elector) {
    return ElectorView.of(elector).calls();
  }

  /** The next run takes this way, and all other messages the usual one. */
  static void onNextRun(LeaderElector caller, Function<CallMessage, CompletableFuture<Reply>> way) {
    AtomicBoolean due = new AtomicBoolean(true);
    calls(caller)
        .sendThrough(
            call ->
                call.verb() == CallMessage.Verb.RUN && due.getAndSet(false)
                    ? way.apply(call)
                    : LeaderLink.inProcess(call));
  }

  static CompletableFuture<Reply> lost() {
    return CallServer.now(Status.IN_DOUBT, "the link broke");
  }

  /** Delivers a call, and loses its reply after an event. */
  static Function<CallMessage, CompletableFuture<Reply>> replyLostAfter(Runnable event) {
    return call -> {
      LeaderLink.inProcess(call).join();
      event.run();
      return lost();
    };
  }

  static long count(LeaderElector elector, String id) throws Exception {
    return elector.current(LONG).get(Counter.TYPE, id).map(Counter::value).orElse(0L);
  }

  static int receipts(LeaderElector elector) throws Exception {
    return elector.current(LONG).count(Receipt.TYPE);
  }

  @Override
  public void close() {
    for (int i = all.size() - 1; i >= 0; i--) {
      all.get(i).close();
    }
  }
}
