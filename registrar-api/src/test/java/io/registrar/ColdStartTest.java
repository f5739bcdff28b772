package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.memory.InMemoryStorage;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Setting up Jackson loads some 800 classes: a start with built-in records must not do it. */
class ColdStartTest {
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
          .contains("io.registrar.record.internal.json.RecordBinding")
          .doesNotContain("com.fasterxml.jackson.databind.json.JsonMapper");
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

  /** Loads this project's classes anew, and notes every class that they ask for. */
  private static final class FreshLoader extends URLClassLoader {
    final Set<String> asked = ConcurrentHashMap.newKeySet();

    FreshLoader() {
      super(
          new URL[] {locationOf(Registrar.class), locationOf(Restarts.class)},
          ColdStartTest.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      asked.add(name);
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
