package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.memory.InMemoryStorage;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Setting up Jackson loads some 800 classes: a start with plain records must not do it. */
class ColdStartTest {
  private static final String MAPPER = "com.fasterxml.jackson.databind.json.JsonMapper";

  @Test
  void recoveryDoesNotSetUpJackson(@TempDir Path directory) throws Exception {
    try (FreshLoader loader = new FreshLoader()) {
      Object agents =
          loader
              .loadClass(Restarts.class.getName())
              .getMethod("run", Path.class)
              .invoke(null, directory);

      assertThat(agents).isEqualTo(2);
      assertThat(loader.asked)
          .containsKey("io.registrar.internal.records.json.RecordBinding")
          .doesNotContainKey(MAPPER);
    }
  }

  @ParameterizedTest
  @CsvSource({"declare, start", "start, declare"})
  void aTypeOfTheApplicationGetsJacksonInTheBackgroundAfterTheStart(String first, String second)
      throws Exception {
    try (FreshLoader loader = new FreshLoader()) {
      Class<?> shop = loader.loadClass(Shop.class.getName());
      shop.getMethod(first).invoke(null);
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(it -> loader.equals(it.getContextClassLoader()))
          .noneMatch(it -> it.getName().equals("registrar-jackson"));
      assertThat(loader.asked).doesNotContainKey(MAPPER);

      shop.getMethod(second).invoke(null);

      await().atMost(Duration.ofMinutes(1)).until(() -> loader.asked.containsKey(MAPPER));
      Thread thread = loader.asked.get(MAPPER);
      thread.join(Duration.ofMinutes(1).toMillis());
      assertThat(thread.getName()).isEqualTo("registrar-jackson");
      assertThat(thread.isDaemon()).isTrue();
      assertThat(thread.isAlive()).isFalse();
      assertThat(loader.asked).containsKey("io.registrar.internal.records.json.ValueComparison");
    }
  }

  public static final class Shop {
    private static final List<RecordType<?>> TYPES = new ArrayList<>();

    record Seat(String id, Set<String> tags) {}

    public static void declare() {
      RecordType<Seat> seats = RecordType.json("seat", Seat.class, Seat::id);
      seats.codec().decode(seats.codec().encode(new Seat("a", Set.of("x", "y")), null));
      TYPES.add(seats);
    }

    public static void start() throws Exception {
      RegistrarOptions options =
          RegistrarOptions.leading(new MasterInfo("m", "host", "", "")).types(TYPES).build();
      try (InMemoryStorage storage = new InMemoryStorage()) {
        Registrar.recover(storage, options).close();
      }
    }
  }

  public static final class Restarts {
    public static int run(Path directory) throws Exception {
      RegistrarOptions options =
          RegistrarOptions.leading(new MasterInfo("m", "host", "", ""))
              .witness(Witness.in(directory, "in_memory"))
              .build();
      AgentInfo info = new AgentInfo("host", 5051, Map.of("rack", "r1"), Map.of("cpus", 0.5));
      int agents = 0;
      try (InMemoryStorage storage = new InMemoryStorage()) {
        for (String id : List.of("a1", "a2")) {
          try (Registrar registrar = Registrar.recover(storage, options)) {
            registrar
                .applyAndWait(
                    edit -> {
                      edit.audit("admitted", Agent.TYPE, id, "");
                      return new AdmitAgent(id, info).perform(edit);
                    },
                    Principal.MASTER)
                .result();
            agents = registrar.registry().count(Agent.TYPE);
          }
        }
      }
      return agents;
    }
  }

  /** Loads this project's classes anew, and notes which thread first asks for each class. */
  private static final class FreshLoader extends URLClassLoader {
    final Map<String, Thread> asked = new ConcurrentHashMap<>();

    FreshLoader() {
      super(
          new URL[] {locationOf(Registrar.class), locationOf(Restarts.class)},
          ColdStartTest.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      asked.putIfAbsent(name, Thread.currentThread());
      if (!name.startsWith("io.registrar.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }

    private static URL locationOf(Class<?> type) {
      return type.getProtectionDomain().getCodeSource().getLocation();
    }
  }
}
