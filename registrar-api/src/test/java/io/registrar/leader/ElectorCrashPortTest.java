package io.registrar.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.Progress;
import io.registrar.RegistryMove;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An elector's port for crash detection follows its leaderships and its storages. */
class ElectorCrashPortTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final RecordKey KEY = new RecordKey("registrar-crash-detection", "leading");
  private static final RegistryMove.Place PLACE = new RegistryMove.Place("next", "--registry=next");

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final List<Leadership> identified = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Object> renewed = new CompletableFuture<>();

  @Test
  void thePortTellsTheLatestLeadership() throws Exception {
    try (LeaderElector elector = on(this::identifying).start()) {
      int port = port(elector);
      assertThat(greeting(port)).endsWith(" 1");
      memory.letLeaseRunOut();
      await().atMost(LONG).untilAsserted(() -> assertThat(greeting(port)).endsWith(" 2"));
    }
  }

  @Test
  void aLeaderWhoseWatcherHangsUpProvesThatItLives() throws Exception {
    try (LeaderElector elector = on(this::identifying).start()) {
      greeting(port(elector));
      assertThat(renewed).succeedsWithin(LONG).isSameAs(identified.get(0));
    }
  }

  @Test
  void thePortClosesOnlyAfterTheLeadershipHasEnded() throws Exception {
    CompletableFuture<Void> stopping = new CompletableFuture<>();
    CompletableFuture<Void> mayStop = new CompletableFuture<>();
    RecordingMaster slow =
        new RecordingMaster() {
          @Override
          public void stopLeading(LeaderEnd why) {
            stopping.complete(null);
            mayStop.join();
          }
        };
    try (LeaderElector elector = on(this::identifying).listener(slow).start()) {
      int port = port(elector);
      slow.awaitLead();
      CompletableFuture<Void> stoodDown = CompletableFuture.runAsync(elector::standDown);
      assertThat(stopping).succeedsWithin(LONG);
      assertThat(greeting(port)).endsWith(" 1");

      mayStop.complete(null);
      assertThat(stoodDown).succeedsWithin(LONG);
      assertThat(identified.get(0).awaitEnd(Duration.ZERO)).isTrue();
      assertThatThrownBy(() -> greeting(port)).isInstanceOf(ConnectException.class);
    }
  }

  @Test
  void aStorageThatCannotDeposeIsLedAllTheSameAndAMoveTurnsDetectionOn() throws Exception {
    try (LeaderElector elector = on(new SharedMemory()::open).start()) {
      elector.awaitLead(LONG).applyAndWait(edit -> true).result();
      assertThat(record(elector)).isEmpty();

      elector.move(this::identifying, PLACE, Progress.NONE);
      assertThat(greeting(port(elector))).endsWith(" 1");

      elector.move(InMemoryStorage::new, PLACE, Progress.NONE);
      elector.awaitLead(LONG).applyAndWait(edit -> true).result();
    }
  }

  @Test
  void aMoveToAStorageThatCannotDeposeTakesTheRecordAway() throws Exception {
    try (LeaderElector elector = on(this::identifying).start()) {
      port(elector);
      elector.move(new SharedMemory()::open, PLACE, Progress.NONE);
      elector.awaitLead(LONG);
      await().atMost(LONG).untilAsserted(() -> assertThat(record(elector)).isEmpty());
    }
  }

  @Test
  void aPortInUseStopsTheStart() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      assertThatThrownBy(on(memory::open).crashDetection(address)::start)
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContainingAll("cannot listen at " + address, "0 for any");
    }
  }

  @Test
  void anAddressThatNoInterfaceHasIsNamedAsTheCause() {
    Throwable failure =
        catchThrowable(() -> on(memory::open).crashDetection("203.0.113.77:0").start().close());
    assumeTrue(failure != null, "this system binds any address (ip_nonlocal_bind)");
    assertThat(failure)
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContainingAll("cannot listen at 203.0.113.77:0", "no interface")
        .hasMessageNotContaining("0 for any");
  }

  private ElectorBuilder on(StorageSource storage) {
    return LeaderElector.on("memory", work, storage).crashDetection("127.0.0.1:0");
  }

  private static Optional<byte[]> record(LeaderElector elector) {
    return elector.lastCopy().flatMap(copy -> copy.registry().records().bytes(KEY));
  }

  private static int port(LeaderElector elector) throws IOException {
    byte[] json = await().atMost(LONG).until(() -> record(elector), Optional::isPresent).get();
    String address = new ObjectMapper().readTree(json).get("address").asText();
    return Integer.parseInt(address.substring("127.0.0.1:".length()));
  }

  private static String greeting(int port) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      socket.setSoTimeout((int) LONG.toMillis());
      var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      return String.valueOf(lines.readLine());
    }
  }

  /** The shared memory, with an election that numbers its leaderships. */
  private Storage identifying() throws StorageException {
    Storage inner = memory.open();
    return (Storage)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Storage.class, Election.class},
            (proxy, method, arguments) -> {
              try {
                return switch (method.getName()) {
                  case "election" -> proxy;
                  case "identify" -> {
                    identified.add((Leadership) arguments[0]);
                    yield Optional.of(Integer.toString(identified.size()));
                  }
                  case "renew" -> renewed.complete(arguments[0]);
                  default -> method.invoke(inner, arguments);
                };
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
