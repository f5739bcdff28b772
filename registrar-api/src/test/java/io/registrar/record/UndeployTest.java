package io.registrar.record;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of puts leave nothing in a container's classes that keeps an application's loader. */
class UndeployTest {
  @TempDir Path work;

  @Test
  void theLoaderIsCollectedAfterPutsOfItsParentsClasses() throws Exception {
    Path output = work.resolve("output");
    Process container =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:SoftRefLRUPolicyMSPerMB=0", // the JDK's own caches hold loaders softly
                "-cp",
                System.getProperty("java.class.path"),
                Container.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(container.waitFor(120, SECONDS)).isTrue();
      assertThat(container.exitValue()).as(Files.readString(output)).isZero();
    } finally {
      container.destroyForcibly();
    }
  }

  /** Lies in the container's loader, as a class of a shared library does. */
  public record Shared(Date due) {}

  public static final class Application implements Runnable {
    record Dated(Date due, List<Shared> shared) {}

    @Override
    @SuppressWarnings("JavaUtilDate")
    public void run() {
      putTwice(Dated.class, new Dated(new Date(0), List.of(new Shared(new Date(0)))));
      putTwice(Timestamp.class, new Timestamp(0));
      putTwice(Date.class, new Date(0));
    }

    private static <V> void putTwice(Class<V> of, V value) {
      RecordType<V> type = RecordType.json("job", of, any -> "a");
      var unused = Records.EMPTY.with(type, value).with(type, value);
    }
  }

  static final class Container {
    public static void main(String[] arguments) throws Exception {
      WeakReference<ClassLoader> first = deploy();
      var unused = deploy(); // the JVM may keep whichever loader came last
      long deadline = System.nanoTime() + SECONDS.toNanos(30);
      while (!first.refersTo(null)) {
        if (System.nanoTime() - deadline > 0) {
          throw new AssertionError("the application's loader is kept");
        }
        System.gc();
      }
    }

    private static WeakReference<ClassLoader> deploy() throws Exception {
      List<URL> path = new ArrayList<>();
      for (String one : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        path.add(Path.of(one).toUri().toURL());
      }
      try (var loader = new URLClassLoader(path.toArray(URL[]::new), new Sharing())) {
        Class<?> main = loader.loadClass(Application.class.getName());
        var task = new FutureTask<>((Runnable) main.getConstructor().newInstance(), true);
        Thread thread = new Thread(task, "application"); // its thread-locals end with it
        thread.start();
        thread.join();
        task.get();
        return new WeakReference<>(loader);
      }
    }
  }

  /** Offers the JDK and {@link Shared}, and leaves all else to the application's loader. */
  private static final class Sharing extends ClassLoader {
    Sharing() {
      super(ClassLoader.getSystemClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      boolean shared =
          name.equals(Shared.class.getName()) || name.equals(UndeployTest.class.getName());
      return (shared ? getParent() : getPlatformClassLoader()).loadClass(name);
    }
  }
}
