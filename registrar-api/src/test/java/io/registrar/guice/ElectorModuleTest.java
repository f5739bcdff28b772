package io.registrar.guice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's module for Guice. */
class ElectorModuleTest {
  private static final Duration SOON = Duration.ofMinutes(1);

  record Job(String id) {
    static final RecordType<Job> TYPE = RecordType.json("job", Job.class, Job::id);
  }

  static final class ElectorModule extends AbstractModule {
    private final Map<String, String> flags = new HashMap<>();

    ElectorModule(String... arguments) { // such as --registry=jdbc --work_dir=data --jdbc_url=...
      for (String argument : arguments) {
        String[] flag = argument.replaceFirst("^--", "").split("=", 2);
        flags.put(flag[0], flag.length == 2 ? flag[1] : "true");
      }
    }

    @Provides
    @Singleton
    LeaderElector elector() {
      Map<String, String> options = new HashMap<>(flags);
      String storage = Objects.requireNonNull(options.remove("registry"), "give --registry");
      String work = Objects.requireNonNull(options.remove("work_dir"), "give --work_dir");
      return LeaderElector.on(storage, Path.of(work), options).types(Job.TYPE).start();
    }
  }

  @Test
  void itProvidesOneElectorOnTheStorageOfTheFlag(@TempDir Path work) throws Exception {
    Injector injector =
        Guice.createInjector(new ElectorModule("--registry=in_memory", "--work_dir=" + work));
    try (LeaderElector elector = injector.getInstance(LeaderElector.class)) {
      elector
          .awaitLead(SOON)
          .applyAndWait(
              edit -> {
                edit.put(Job.TYPE, new Job("a"));
                return true;
              })
          .result();
      assertThat(injector.getInstance(LeaderElector.class).current(SOON).count(Job.TYPE)).isOne();
    }
  }

  @Test
  void theOtherFlagsReachTheStorage(@TempDir Path work) {
    Injector injector =
        Guice.createInjector(
            new ElectorModule("--registry=in_memory", "--work_dir=" + work, "--jdbc_url=x"));
    assertThatThrownBy(() -> injector.getInstance(LeaderElector.class))
        .hasMessageContaining("jdbc_url");
  }
}
