package io.registrar.internal.base.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;

/** Later versions of Java have no security manager. */
@EnabledForJreRange(max = JRE.JAVA_23)
class SecurityManagerTest {
  @Test
  void thePolicyNeedNotGrantTheDirectoriesAbove(@TempDir Path root) throws Exception {
    Path work = Files.createDirectory(root.resolve("work"));
    Path policy =
        Files.writeString(
            root.resolve("policy"),
            """
            grant {
              permission java.io.FilePermission "${work}", "read";
              permission java.io.FilePermission "${work}/-", "read";
              permission java.util.PropertyPermission "work", "read";
            };
            """);
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dwork=" + work,
                "-Djava.security.manager",
                "-Djava.security.policy=" + policy,
                "-cp",
                System.getProperty("java.class.path"),
                Opener.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(child.inputReader().lines()).endsWith("Optional.empty");
  }

  public static final class Opener {
    public static void main(String[] arguments) throws Exception {
      try (var opened = new OpenedDirectory(Path.of(System.getProperty("work")), name -> false)) {
        System.out.println(opened.another());
      }
    }
  }
}
