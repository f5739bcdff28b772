package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs soon find a master whose name is new, or has a new address. */
@Tag("slow")
class ChangingNameTest {
  @Test
  void theLaunchersJavaForgetsAnswers(@TempDir Path directory) throws Exception {
    Path root = ProcessResult.unpack(Files.createDirectory(directory.resolve("with a space")));
    ProcessResult ran =
        ProcessResult.of(
            Map.of(
                "PATH",
                "/usr/bin:/bin",
                "JAVA_HOME",
                System.getProperty("java.home"),
                "REGISTRAR_CLASSPATH",
                Path.of("target/test-classes").toAbsolutePath().toString(),
                "REGISTRAR_JAVA_OPTS",
                "-Djdk.net.hosts.file=" + directory.resolve("hosts")),
            "sh",
            "-c",
            "root=$0 java_options=; . \"$root/bin/lib/launch.sh\"; launch agent-fleet \"$1\"",
            root.toString(),
            NameLookups.class.getName());
    assertThat(ran.lines()).as(ran.err()).containsExactly("unknown", "127.0.0.2", "127.0.0.3");
  }

  /** Prints what it finds within five seconds of each change of its hosts file. */
  static final class NameLookups {
    public static void main(String[] none) throws Exception {
      Path hosts = Files.createFile(Path.of(System.getProperty("jdk.net.hosts.file")));
      System.out.println(found());
      for (String address : List.of("127.0.0.2", "127.0.0.3")) {
        Files.writeString(hosts, address + " master.test\n");
        for (int tries = 0; tries < 50 && !found().equals(address); tries++) {
          Thread.sleep(100);
        }
        System.out.println(found());
      }
    }

    private static String found() throws IOException {
      try {
        return InetAddress.getByName("master.test").getHostAddress();
      } catch (UnknownHostException e) {
        return "unknown";
      }
    }
  }
}
