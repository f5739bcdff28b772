package io.registrar.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.internal.base.thread.ContextLoader;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test thread simulates a shared pool's thread, which lacks the embedder's class loader. */
class ContextLoaderTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int MANY = 5_000;

  @TempDir Path work;
  private final Thread caller = Thread.currentThread();
  private final ClassLoader embedders = new ClassLoader(caller.getContextClassLoader()) {};
  private final SharedMemory memory = new SharedMemory();
  private final Set<String> wrong = ConcurrentHashMap.newKeySet();
  private final Set<String> ran = ConcurrentHashMap.newKeySet();
  private final RecordType<String> type =
      RecordType.of(
              "text",
              new Codec<String>() {
                @Override
                public byte[] encode(String value, byte[] previous) {
                  return note("encode", value.getBytes(UTF_8));
                }

                @Override
                public String decode(byte[] bytes) {
                  return note("decode", new String(bytes, UTF_8));
                }
              },
              text -> text)
          .expiring(text -> note("stamp", Optional.<Instant>empty()), LONG);

  private <T> T note(String what, T result) {
    Thread thread = Thread.currentThread();
    if (thread != caller && thread.getContextClassLoader() != embedders) {
      wrong.add(what + " on " + thread.getName());
    }
    ran.add(what);
    return result;
  }

  private LeaderElector start(StorageSource source) {
    try (var loader = new ContextLoader(embedders).enter()) {
      return LeaderElector.on("memory", work, source)
          .types(type)
          .listener(registrar -> note("listener", true))
          .start();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anEmbeddersCodeRunsUnderItsLoaderOnEveryThreadOfOurs(boolean feeds) throws Exception {
    try (var leader = start(memory::open)) {
      Registrar registrar = leader.awaitLead(LONG);
      registrar.watch(type, update -> note("registrar's watch", true));
      registrar
          .apply(
              edit -> {
                for (int i = 0; i < MANY; i++) {
                  edit.put(type, "r" + i);
                }
                return note("operation", true);
              })
          .thenRun(() -> note("callback", true))
          .get();
      try (var standby = start(() -> feeds ? memory.open() : new PolledStorage(memory.open()))) {
        assertThat(standby.current(LONG).count(type)).isEqualTo(MANY);
        standby.watch(type, update -> note("elector's watch", true));
        await()
            .atMost(LONG)
            .until(
                () ->
                    ran.containsAll(
                        Set.of("stamp", "listener", "registrar's watch", "elector's watch")));
        leader.standDown();
        standby.awaitLead(LONG);
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(caller.getContextClassLoader()).isSameAs(embedders.getParent());
  }
}
