package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.InMemoryStorageProvider;
import io.registrar.spi.StorageProvider;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An application whose class path has no servlet API. */
class WithoutServletsOnBootTest {
  @Test
  void itTakesTheStepThatStandsDown(@TempDir Path work) throws Exception {
    List<URL> entries = new ArrayList<>();
    for (String entry : Jars.classPath(List.of())) {
      entries.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      assertThat(loader.getResource("jakarta/servlet/Filter.class")).isNull();
      Object context =
          loader
              .loadClass(GenericApplicationContext.class.getName())
              .getConstructor()
              .newInstance();
      context.getClass().getMethod("refresh").invoke(context);
      Class<?> type = loader.loadClass(LeaderElector.class.getName());
      Class<?> provider = loader.loadClass(StorageProvider.class.getName());
      Object memory =
          loader.loadClass(InMemoryStorageProvider.class.getName()).getConstructor().newInstance();
      Object builder =
          type.getMethod("on", provider, Path.class, Map.class)
              .invoke(null, memory, work, Map.of());
      try (var elector = (AutoCloseable) builder.getClass().getMethod("start").invoke(builder)) {
        Method begin =
            loader
                .loadClass("io.registrar.spring.ApplicationStop")
                .getDeclaredMethod(
                    "begin", loader.loadClass(ApplicationContext.class.getName()), type);
        begin.setAccessible(true);

        begin.invoke(null, context, elector);

        assertThat((Future<?>) type.getMethod("ended").invoke(elector))
            .succeedsWithin(Duration.ofMinutes(1));
      }
    }
  }
}
