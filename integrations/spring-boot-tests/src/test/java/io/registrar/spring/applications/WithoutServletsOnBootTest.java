package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spring.internal.forward.ForwardingBeans;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An application whose class path has no servlet API. */
class WithoutServletsOnBootTest {
  @Test
  void itTakesTheStepThatStandsDown() throws Exception {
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
      var taken = new AtomicBoolean();
      Runnable step = () -> taken.set(true);
      loader
          .loadClass(ForwardingBeans.class.getName())
          .getMethod(
              "afterWrites",
              loader.loadClass(ApplicationContext.class.getName()),
              Runnable.class,
              Runnable.class)
          .invoke(null, context, (Runnable) () -> {}, step);
      assertThat(taken).isTrue();
    }
  }
}
