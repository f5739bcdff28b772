package io.registrar.internal.base.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.elector.term.EndReason;
import io.registrar.internal.tools.flag.FlagTexts;
import io.registrar.internal.tools.flag.KnownFlags;
import io.registrar.spi.StorageCatalog;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a program is told whose class path has Registrar's jars of two releases. */
class MixedReleasesTest {
  private static final String ADVICE =
      "Registrar's jars are of several releases (registrar-api 2.1.0, registrar-admin 2.0.0);"
          + " use one release for all, see docs/upgrading.md";

  @TempDir Path notes;

  /** Gives the message of a failure, in the class loader that has the jars' notes. */
  public static final class Failing implements UnaryOperator<String> {
    @Override
    public String apply(String what) {
      if (what.startsWith("--")) {
        KnownFlags none = KnownFlags.of(List.of(), StorageCatalog.of(List.of()), Map.of());
        try {
          return new FlagTexts(none, List.of(what), Map.of()).toString();
        } catch (IllegalArgumentException refused) {
          return String.valueOf(refused.getMessage());
        }
      }
      Throwable fault =
          what.equals("link") ? new NoClassDefFoundError("Gone") : new IllegalStateException("bug");
      return EndReason.fault("here", fault).explanation();
    }
  }

  @Test
  void aFailureToLinkNamesTheJarsAndTheRemedy() throws Exception {
    assertThat(messageWithAdminOf("2.0.0", "link")).endsWith("Gone; " + ADVICE);
  }

  @Test
  void soDoesAFlagOfTheAdminPortThatWasNotFound() throws Exception {
    assertThat(messageWithAdminOf("2.0.0", "--admin_port=1"))
        .isEqualTo("unknown flag '--admin_port'; " + ADVICE);
  }

  @Test
  void otherFailuresAreNotBlamedOnTheJars() throws Exception {
    assertThat(messageWithAdminOf("2.0.0", "bug")).endsWith("bug");
    assertThat(messageWithAdminOf("2.0.0", "--prot=1")).endsWith("--help lists the flags");
  }

  @Test
  void jarsOfOneReleaseAreNotBlamed() throws Exception {
    assertThat(messageWithAdminOf("2.1.0", "link")).endsWith("Gone");
    assertThat(messageWithAdminOf("2.1.0", "--admin_port=1")).endsWith("--help lists the flags");
  }

  private String messageWithAdminOf(String release, String what) throws Exception {
    note("registrar-api", "2.1.0");
    note("registrar-admin", release);
    List<URL> path = new ArrayList<>(List.of(notes.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Class<?> failing = loader.loadClass(Failing.class.getName());
      Object instance = failing.getConstructor().newInstance();
      return (String) failing.getMethod("apply", String.class).invoke(instance, what);
    }
  }

  private void note(String artifact, String release) throws IOException {
    Path folder = Files.createDirectories(notes.resolve("META-INF/maven/io.registrar/" + artifact));
    Files.writeString(folder.resolve("pom.properties"), "version=" + release);
  }
}
