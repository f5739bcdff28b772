package io.registrar.simulation.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RewriterTest {
  @TempDir Path out;

  static final class KnownWays {
    synchronized LongSupplier clock() {
      notifyAll();
      return System::nanoTime;
    }
  }

  static final class UnknownWays {
    CompletableFuture<Double> late() {
      return CompletableFuture.supplyAsync(Math::random).orTimeout(1, TimeUnit.SECONDS);
    }
  }

  @Test
  void knownWaysGoThroughTheKernel() throws Exception {
    rewrite(KnownWays.class);

    Path copy = out.resolve(KnownWays.class.getName().replace('.', '/') + ".class");
    assertThat(Files.readString(copy, StandardCharsets.ISO_8859_1))
        .contains(Redirects.HOOKS, "enter", "exit", "notifyAllOn", "nanoTime")
        .doesNotContain("java/lang/System");
  }

  @Test
  void eachUnknownWayIsNamed() {
    assertThatThrownBy(() -> rewrite(UnknownWays.class))
        .hasMessageContaining("late calls CompletableFuture.supplyAsync")
        .hasMessageContaining("late calls CompletableFuture.orTimeout")
        .hasMessageContaining("late calls Math.random");
  }

  @Test
  void aJdkThatLacksAnExpectedCallIsRefused(@TempDir Path empty) {
    assertThatThrownBy(() -> Rewriter.jdk(empty, out))
        .hasMessageStartingWith("this JDK lacks")
        .hasMessageContaining("Unsafe.park");
  }

  private void rewrite(Class<?> type) throws IOException, URISyntaxException {
    Path root = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    Pattern name = Pattern.compile(Pattern.quote(type.getName().replace('.', '/')));
    new Rewriter(false).read(root, name).write(out);
  }
}
