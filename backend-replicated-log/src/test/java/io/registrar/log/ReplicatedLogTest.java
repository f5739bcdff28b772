package io.registrar.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The log by itself. */
@Timeout(60)
class ReplicatedLogTest {
  private static final Duration CALL = Duration.ofSeconds(20);

  @TempDir private Path root;

  @Test
  void appendedEntriesAreReadInOrderAfterReopening() throws Exception {
    long last;
    try (ReplicatedLog log = open()) {
      LogWriter writer = log.writer("test", CALL);
      long first = writer.append(bytes("one"), CALL);
      last = writer.append(bytes("two"), CALL);
      assertThat(last).isGreaterThan(first);
      assertThat(texts(log.reader().read(0, last, CALL))).containsExactly("one", "two");
    }
    try (ReplicatedLog log = open()) {
      assertThat(log.reader().end(CALL)).isGreaterThanOrEqualTo(last);
      assertThat(texts(log.reader().read(0, last, CALL))).containsExactly("one", "two");
    }
  }

  /** Repeated, because the caller races with the replica's thread. */
  @Test
  @Tag("slow")
  void truncatesRightAfterAnAppendOrATruncation() throws Exception {
    try (ReplicatedLog log = open()) {
      LogWriter writer = log.writer("test", CALL);
      for (int round = 0; round < 200; round++) {
        long last = writer.append(bytes("one"), CALL);
        if (round % 2 == 0) {
          writer.truncate(last, CALL);
        }
        writer.truncate(last + 1, CALL);
        writer.truncate(last, CALL);
        long kept = writer.append(bytes("kept"), CALL);
        assertThat(log.reader().begin()).isEqualTo(last + 1);
        assertThat(texts(log.reader().read(0, kept, CALL))).containsExactly("kept");
      }
    }
  }

  @Test
  @Tag("slow")
  void readsFromTheFirstKeptEntryDuringTruncations() throws Exception {
    try (ReplicatedLog log = open()) {
      LogWriter writer = log.writer("test", CALL);
      AtomicLong last = new AtomicLong(writer.append(bytes("kept"), CALL));
      FutureTask<Void> truncations =
          new FutureTask<>(
              () -> {
                for (int round = 0; round < 300; round++) {
                  last.set(writer.append(bytes("kept"), CALL));
                  writer.truncate(last.get(), CALL);
                }
                return null;
              });
      new Thread(truncations, "truncates").start();
      do {
        assertThat(texts(log.reader().tail(0, CALL))).containsOnly("kept");
        assertThat(texts(log.reader().read(0, last.get(), CALL))).isSubsetOf("kept");
      } while (!truncations.isDone());
      truncations.get();
    }
  }

  @Test
  void aWriterThatWasReplacedSaysSo() throws Exception {
    try (ReplicatedLog log = open()) {
      LogWriter first = log.writer("first", CALL);
      first.append(bytes("one"), CALL);
      LogWriter second = log.writer("second", CALL);
      assertThatThrownBy(() -> first.append(bytes("lost"), CALL))
          .isInstanceOf(WriterLostException.class);
      assertThatThrownBy(() -> first.append(bytes("lost"), CALL))
          .isInstanceOf(WriterLostException.class);
      assertThatThrownBy(() -> first.truncate(1, CALL)).isInstanceOf(WriterLostException.class);
      long last = second.append(bytes("two"), CALL);
      assertThat(texts(log.reader().read(0, last, CALL))).containsExactly("one", "two");
    }
  }

  @Test
  void aTailGivesEachEntryOnce() throws Exception {
    try (ReplicatedLog log = open()) {
      LogWriter writer = log.writer("test", CALL);
      writer.append(bytes("one"), CALL);
      List<LogEntry> known = log.reader().tail(0, CALL);
      assertThat(texts(known)).containsExactly("one");
      long after = known.get(0).position();
      assertThat(log.reader().tail(after, Duration.ofMillis(10))).isEmpty();
      writer.append(bytes("two"), CALL);
      assertThat(texts(log.reader().tail(after, CALL))).containsExactly("two");
    }
  }

  @Test
  void finishedTailReportsItsEndAfterTheLastEntry() throws Exception {
    ReplicatedLog log = open();
    log.writer("test", CALL).append(bytes("one"), CALL);
    LogReader reader = log.reader();
    log.close();
    List<LogEntry> known = reader.tail(0, CALL);
    assertThat(texts(known)).containsExactly("one");
    assertThatThrownBy(() -> reader.tail(known.get(0).position(), CALL))
        .isInstanceOf(LogUnavailableException.class)
        .hasMessageContaining("this member has stopped");
  }

  @Test
  void memberThatLostItsLogFailsEveryCall() throws Exception {
    try (ReplicatedLog log = open()) {
      log.writer("test", CALL).append(bytes("one"), CALL);
    }
    Files.move(root.resolve("log"), root.resolve("lost"));
    try (ReplicatedLog log = open()) {
      String stopped = "this member has stopped";
      assertThatThrownBy(() -> log.writer("test", CALL))
          .isInstanceOf(LogUnavailableException.class)
          .hasMessage(stopped + ": LOST_ALONE");
      assertThatThrownBy(() -> log.reader().tail(0, Duration.ofMillis(1)))
          .isInstanceOf(LogUnavailableException.class)
          .hasMessageContaining(stopped);
      assertThatThrownBy(() -> log.reader().end(CALL))
          .isInstanceOf(LogUnavailableException.class)
          .hasMessageContaining(stopped);
    }
  }

  @Test
  void closeUnblocksWaitingWriters() throws Exception {
    LogOptions alone = LogOptions.alone(root.resolve("log"));
    // The other two initial members are never started.
    InetSocketAddress any = InetSocketAddress.createUnresolved("127.0.0.1", 0);
    LogOptions one =
        new LogOptions(
            alone.directory(),
            alone.memory(),
            alone.self(),
            Optional.of(any),
            Map.of(alone.self(), any, new MemberId(2), any, new MemberId(3), any),
            alone.security(),
            alone.pace(),
            alone.beginning());
    ReplicatedLog log = ReplicatedLog.open(one);
    FutureTask<LogWriter> writer =
        new FutureTask<>(() -> log.writer("test", Duration.ofMinutes(10)));
    Thread thread = new Thread(writer, "waits");
    thread.setDaemon(true);
    thread.start();
    Deadline.after(CALL).await("it waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
    log.close();
    assertThatThrownBy(() -> writer.get(CALL.toSeconds(), TimeUnit.SECONDS))
        .hasCauseInstanceOf(LogUnavailableException.class)
        .hasMessageContaining("the log was closed");
  }

  @Test
  void truncatedEntriesAreGone() throws Exception {
    try (ReplicatedLog log = open()) {
      LogWriter writer = log.writer("test", CALL);
      long first = writer.append(bytes("one"), CALL);
      long second = writer.append(bytes("two"), CALL);
      writer.truncate(second, CALL);
      long third = writer.append(bytes("three"), CALL);
      assertThat(log.reader().begin()).isEqualTo(second);
      assertThatThrownBy(() -> log.reader().read(first, third, CALL))
          .isInstanceOf(EntriesGoneException.class);
      assertThat(texts(log.reader().read(0, third, CALL))).containsExactly("two", "three");
    }
    try (ReplicatedLog log = open()) {
      long end = log.reader().end(CALL);
      assertThat(texts(log.reader().read(0, end, CALL))).containsExactly("two", "three");
    }
  }

  private ReplicatedLog open() throws Exception {
    return ReplicatedLog.open(LogOptions.alone(root.resolve("log")));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static List<String> texts(List<LogEntry> entries) {
    return entries.stream()
        .map(entry -> new String(entry.content(), StandardCharsets.UTF_8))
        .toList();
  }
}
