package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.record.GeneratedClasses.Shape;
import io.registrar.spi.StoredRecord;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After an acknowledged put, the next leader's readers get all that was put, and a value that JSON
 * can hold is not refused. Each seed draws classes and puts several values. The next leader is
 * another process, in another time zone and working directory.
 */
@Tag("slow")
class WholeValueTest {
  private static final long FIRST_SEED = ThisRun.seed(1);
  private static final int SEEDS = ThisRun.cases(150, 1_500);

  private record Acknowledged(String type, byte[] bytes, Observed put) implements Serializable {}

  @TempDir private Path directory;
  private final Set<Object> unordered = Collections.newSetFromMap(new IdentityHashMap<>());
  private final ArrayList<Acknowledged> acknowledged = new ArrayList<>();
  private int refused;

  @Test
  void theNextLeaderGetsAllThatWasPut() throws Exception {
    Map<GeneratedClasses, Shape> tops = new LinkedHashMap<>();
    StringBuilder source = new StringBuilder();
    List<GeneratedContainer> containers = List.of(GeneratedContainer.values());
    for (int i = 0; i < containers.size() + SEEDS; i++) {
      GeneratedClasses classes = new GeneratedClasses(FIRST_SEED + i, unordered);
      tops.put(
          classes, i < containers.size() ? classes.topAround(containers.get(i)) : classes.top());
      source.append(classes.source);
    }
    try (URLClassLoader loader = compile(source)) {
      for (var top : tops.entrySet()) {
        top.getKey().loader = loader;
        putSeveral(top.getKey(), top.getValue(), top.getKey().load(top.getValue().type()));
      }
    }
    assertThat(refused).as("refusals").isBetween(SEEDS / 4, acknowledged.size() / 2);
    assertThat(lostByTheNextLeader()).isEmpty();
  }

  private <V> void putSeveral(GeneratedClasses classes, Shape shape, Class<V> of) throws Exception {
    RecordType<V> type = RecordType.json("any", of, any -> "a");
    Records records = Records.EMPTY;
    for (int i = 0; i < classes.puts; i++) {
      classes.mayLose = i % 2 == 1;
      classes.lossy = false;
      V value = of.cast(shape.values().call());
      if (classes.below(3) == 0) {
        records = Records.load(records.stored().toList(), List.of(type));
      }
      try {
        records = records.with(type, value);
      } catch (IllegalArgumentException refusal) {
        assertThat(classes.lossy)
            .as("%s is refused: %s%n%s", of, refusal.getMessage(), classes.source)
            .isTrue();
        assertThat(refusal.getMessage()).as("%s", of).contains("the field '");
        refused++;
        continue;
      }
      byte[] bytes = records.bytes(type.key("a")).orElseThrow();
      acknowledged.add(new Acknowledged(of.getName(), bytes, Observed.of(value, unordered)));
      assertThat(records.with(type, value)).as("a repeated put of a %s", of).isSameAs(records);
      Records.EMPTY.with(type, records.get(type, "a").orElseThrow()); // what is read can be put
    }
  }

  private URLClassLoader compile(CharSequence classes) throws IOException {
    Path file = directory.resolve("Generated.java");
    Files.writeString(
        file,
        "import com.fasterxml.jackson.annotation.*; import java.util.*;"
            + " import java.util.concurrent.atomic.*; public class Generated {\n"
            + classes
            + "}");
    String classPath = System.getProperty("java.class.path");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", classPath, file.toString()))
        .isZero();
    return new URLClassLoader(new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
  }

  private List<String> lostByTheNextLeader() throws IOException, InterruptedException {
    try (var out =
        new ObjectOutputStream(
            new BufferedOutputStream(Files.newOutputStream(directory.resolve("stored"))))) {
      out.writeObject(acknowledged);
    }
    Path output = directory.resolve("output");
    Process next =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.timezone=Pacific/Chatham",
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + directory,
                NextLeader.class.getName())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(next.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      next.destroyForcibly();
    }
    return Files.readAllLines(directory.resolve("lost"));
  }

  static final class NextLeader {
    public static void main(String[] unused) throws Exception {
      List<String> lost = new ArrayList<>();
      Map<String, RecordType<?>> types = new HashMap<>();
      try (var in =
          new ObjectInputStream(new BufferedInputStream(Files.newInputStream(Path.of("stored"))))) {
        for (Object one : (List<?>) in.readObject()) {
          Acknowledged put = (Acknowledged) one;
          Class<?> of = Class.forName(put.type);
          RecordType<?> type =
              types.computeIfAbsent(put.type, any -> RecordType.json("any", of, value -> "a"));
          Records records =
              Records.load(List.of(new StoredRecord(type.key("a"), put.bytes)), List.of(type));
          Observed read = Observed.of(records.get(type, "a").orElseThrow(), Set.of());
          if (!put.put.isAllIn(read)) {
            lost.add(put.put + " is read as " + read);
          }
        }
      }
      Files.write(Path.of("lost"), lost);
    }
  }
}
