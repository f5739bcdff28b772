package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.record.GeneratedVersions.Shape;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An older version reads what a newer one has stored, and changes the counters outside of sets. The
 * newer one then reads all that it had stored. Each seed draws a pair of types and several values.
 */
@Tag("slow")
class RollingChangeTest {
  private static final long FIRST_SEED = ThisRun.seed(1);
  private static final int SEEDS = ThisRun.cases(40, 600);
  private static final int VALUES = 25;

  @TempDir private Path directory;

  @Test
  void theNewerVersionReadsAllThatItHadStored() throws Exception {
    List<Shape> tops = new ArrayList<>();
    StringBuilder older = new StringBuilder();
    StringBuilder newer = new StringBuilder();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      GeneratedVersions versions = new GeneratedVersions(seed);
      tops.add(versions.top());
      older.append(versions.older);
      newer.append(versions.newer);
    }
    compile(write("Older", older), write("Newer", newer));
    URL[] path = {directory.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      for (Shape top : tops) {
        roll(loader.loadClass("Older$" + top.type()), loader.loadClass("Newer$" + top.type()), top);
      }
    }
  }

  private static <O, N> void roll(Class<O> olderClass, Class<N> newerClass, Shape shape)
      throws ReflectiveOperationException {
    RecordType<O> older = RecordType.json("any", olderClass, any -> "a");
    RecordType<N> newer = RecordType.json("any", newerClass, any -> "a");
    for (int i = 0; i < VALUES; i++) {
      N value = newerClass.cast(shape.values().draw(newerClass.getClassLoader()));
      Records led = takenOver(Records.EMPTY.with(newer, value), older);
      String stored = new String(led.bytes(older.key("a")).orElseThrow(), UTF_8);
      Object changed = counted(led.get(older, "a").orElseThrow());
      Records after = led.with(older, olderClass.cast(changed));
      assertThat(takenOver(after, newer).get(newer, "a").orElseThrow())
          .as("%s from %s", newerClass, stored)
          .isEqualTo(counted(value));
    }
  }

  private static Records takenOver(Records records, RecordType<?> type) {
    return Records.load(records.stored().toList(), List.of(type));
  }

  /**
   * A copy in which each counter that the older version sees outside of a set has another value.
   * Sets are copied, which may change their order.
   */
  private static @Nullable Object counted(@Nullable Object value)
      throws ReflectiveOperationException {
    if (value instanceof Set<?> set) {
      return new HashSet<>(set);
    } else if (value instanceof List<?> list) {
      List<@Nullable Object> copy = new ArrayList<>();
      for (Object element : list) {
        copy.add(counted(element));
      }
      return copy;
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        copy.put(entry.getKey(), counted(entry.getValue()));
      }
      return copy;
    } else if (value instanceof Record) {
      String older = "Older$" + value.getClass().getSimpleName();
      int seen = value.getClass().getClassLoader().loadClass(older).getRecordComponents().length;
      List<@Nullable Object> parts = new ArrayList<>();
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        Object part = component.getAccessor().invoke(value);
        parts.add(parts.size() < seen ? counted(part) : part);
      }
      return value.getClass().getConstructors()[0].newInstance(parts.toArray());
    }
    return value instanceof Integer counter ? (Object) (counter + 100) : value;
  }

  private String write(String name, CharSequence types) throws Exception {
    String imports = "import com.fasterxml.jackson.annotation.*; import java.util.*;";
    String source = imports + " public class " + name + " {\n" + types + "}";
    return Files.writeString(directory.resolve(name + ".java"), source).toString();
  }

  private void compile(String older, String newer) {
    String[] arguments = {"-proc:none", "-cp", System.getProperty("java.class.path"), older, newer};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }
}
