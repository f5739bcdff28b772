package io.registrar.cluster;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.registrar.Operation;
import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** A master whose logger blocks, at whichever line of its takeover, still leads and writes. */
@Isolated
@Tag("slow")
class BlockedLoggerTest {
  private static final Duration WAIT = Deadline.scaled(Duration.ofSeconds(60));
  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);

  /** Stands for the process of the master whose logger blocks. */
  private static final ThreadGroup PROCESS = new ThreadGroup("blocked");

  private record Note(String id) {}

  @TempDir private Path work;

  @Test
  void inMemory() throws Exception {
    SharedMemory memory = new SharedMemory();
    atEachLine(id -> LeaderElector.on("memory", work.resolve("m" + id), memory::open));
  }

  @Test
  void onTheLog() throws Exception {
    String all =
        IntStream.of(1, 2, 3)
            .mapToObj(id -> id + "@127.0.0.1:" + FreePorts.next())
            .collect(joining(","));
    IntFunction<ElectorBuilder> member =
        id ->
            LeaderElector.on(
                "replicated_log",
                work.resolve("m" + id),
                Map.of("log_replica_id", "" + id, "log_members", all));
    try (LeaderElector voter = member.apply(3).neverLead().start()) {
      atEachLine(member);
    }
  }

  @ParameterizedTest
  @EnumSource
  void onAServer(ElectingServer.Kind kind) throws Exception {
    try (ElectingServer server = kind.start(work.resolve("server"))) {
      Map<String, String> options = new HashMap<>();
      for (String flag : server.flags()) {
        String[] parts = flag.substring(2).split("=", 2);
        options.put(parts[0], parts[1]);
      }
      String storage = options.remove("registry");
      atEachLine(id -> LeaderElector.on(storage, work.resolve("m" + id), options));
    }
  }

  @Test
  void duringAConversion() throws Exception {
    try (LeaderElector old = LeaderElector.on("leveldb", work, Map.of()).types(NOTE).start()) {
      old.awaitLead(WAIT).applyAndWait(put()).result();
    }
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    ElectorBuilder converts =
        LeaderElector.on("leveldb", work, Map.of())
            .migrations(Migration.of(1, "same").convert(NOTE, NOTE, it -> it));
    try (Pipe pipe = new Pipe()) {
      pipe.fullOnce = lines -> lines.stream().anyMatch(it -> it.contains("is pending"));
      try (LeaderElector next = startInProcess(converts, written)) {
        assertThat(written).succeedsWithin(WAIT);
        Deadline.after(WAIT).await("the line has blocked", () -> pipe.hasBlocked);
        pipe.drained.complete(true);
      }
    }
  }

  private void atEachLine(IntFunction<ElectorBuilder> master) throws Exception {
    int passed = 0;
    while (blocksAfter(passed, master)) {
      assertThat(++passed).as("lines of a takeover").isLessThan(30);
    }
    assertThat(passed).as("lines of a takeover").isGreaterThanOrEqualTo(3);
  }

  /** Whether the takeover had more than so many lines. */
  private boolean blocksAfter(int passed, IntFunction<ElectorBuilder> master) throws Exception {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    try (Pipe pipe = new Pipe();
        LeaderElector first = master.apply(1).types(NOTE).start()) {
      if (passed == 0) { // the log's founding needs all members
        try (LeaderElector founder = master.apply(2).neverLead().start()) {
          first.awaitLead(WAIT);
          founder.current(WAIT);
        }
      }
      first.awaitLead(WAIT);
      try (LeaderElector second = startInProcess(master.apply(2), written)) {
        second.current(WAIT);
        Deadline.after(WAIT).await("it stands by", () -> pipe.has("stands by"));
        Deadline.after(WAIT).await("it is in order", () -> second.health().isInOrder());
        pipe.lines.clear();
        pipe.fullOnce = lines -> lines.size() > passed;
        first.close();
        try {
          assertThat(written).as(() -> "after the lines " + pipe.lines).succeedsWithin(WAIT);
          Deadline.after(WAIT).await("it has logged", () -> pipe.hasBlocked || pipe.has(" leads"));
          return pipe.hasBlocked;
        } finally {
          pipe.drained.complete(true);
        }
      }
    }
  }

  private static LeaderElector startInProcess(
      ElectorBuilder builder, CompletableFuture<Boolean> written) throws Exception {
    builder.types(NOTE).listener(it -> written.complete(it.applyAndWait(put()).result()));
    FutureTask<LeaderElector> starting = new FutureTask<>(builder::start);
    new Thread(PROCESS, starting).start();
    return starting.get();
  }

  private static Operation<Boolean> put() {
    return edit -> {
      edit.put(NOTE, new Note("n" + edit.all(NOTE).count()));
      return true;
    };
  }

  /** Takes that master's lines, the library's also at DEBUG, until it is full. */
  private static final class Pipe extends UnsynchronizedAppenderBase<ILoggingEvent>
      implements AutoCloseable {
    final List<String> lines = new CopyOnWriteArrayList<>();
    final CompletableFuture<Boolean> drained = new CompletableFuture<>();
    volatile Predicate<List<String>> fullOnce = any -> false;
    volatile boolean hasBlocked;

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Logger library = (Logger) LoggerFactory.getLogger("io.registrar");

    Pipe() {
      start();
      library.setLevel(Level.DEBUG);
      root.addAppender(this);
    }

    boolean has(String words) {
      return lines.stream().anyMatch(it -> it.contains(words));
    }

    @Override
    protected void append(ILoggingEvent line) {
      Thread thread = Thread.currentThread();
      if (PROCESS.equals(thread.getThreadGroup()) || thread.getName().equals("registrar-report")) {
        lines.add(thread.getName() + ": " + line.getFormattedMessage());
        if (fullOnce.test(lines)) {
          hasBlocked = true;
          drained.join();
        }
      }
    }

    @Override
    public void close() {
      drained.complete(true);
      root.detachAppender(this);
      library.setLevel(null);
    }
  }
}
