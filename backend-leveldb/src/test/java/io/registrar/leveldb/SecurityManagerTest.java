package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/** Later versions of Java have no security manager. */
@EnabledForJreRange(max = JRE.JAVA_23)
class SecurityManagerTest {
  /** Each provider on the class path is loaded, also by a program that uses another storage. */
  @Test
  void loadingTheProviderNeedsNoPermission() throws Exception {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.security.manager",
                "-cp",
                System.getProperty("java.class.path"),
                Loader.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(child.inputReader().lines()).endsWith("leveldb");
  }

  public static final class Loader {
    public static void main(String[] arguments) {
      System.out.println(new LevelDbStorageProvider().name());
    }
  }
}
