package io.registrar.record;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.internal.records.json.PlainJson;
import io.registrar.spi.StoredRecord;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Jackson defines the format. So generated records give the same bytes, refusals and classes of
 * collections on the quick path as through Jackson alone.
 */
@Tag("slow")
class JsonPathsTest {
  private static final long SEED = ThisRun.seed(1);
  private static final int CLASSES = ThisRun.cases(100, 400);
  private static final int CLASSES_OF_A_SOURCE = 100;
  private static final int VALUES = 12;
  private static final int DAMAGES = 4;
  private static final String ID = "a";

  private final Random random = new Random(new SplittableRandom(SEED).nextLong());
  private final Share puts = new Share();
  private final Share reads = new Share();
  private final Share damagedReads = new Share();

  @Test
  void theQuickPathDoesWhatJacksonDoes(@TempDir Path directory) throws Exception {
    for (int done = 0; done < CLASSES; done += CLASSES_OF_A_SOURCE) {
      GeneratedRecords drawn = new GeneratedRecords(random, CLASSES_OF_A_SOURCE);
      try (URLClassLoader loader = compile(drawn.source(), directory.resolve("from" + done))) {
        for (int i = 0; i < CLASSES_OF_A_SOURCE; i++) {
          compare(loader.loadClass("Drawn$R" + i), drawn.declaration(i));
        }
      }
    }
    assertMuchWasQuick();
  }

  @Test
  void alsoForTheBuiltInClasses() throws Exception {
    for (String name : new TreeSet<>(PlainJson.BUILT_IN)) {
      for (int done = 0; done < CLASSES; done += 25) {
        compare(Class.forName(name), name);
      }
    }
    assertMuchWasQuick();
  }

  private void assertMuchWasQuick() {
    assertThat(puts.percent()).as("percent of puts on the quick path").isGreaterThan(30);
    assertThat(reads.percent()).as("percent of reads on the quick path").isGreaterThan(40);
    assertThat(damagedReads.percent()).as("the same of damaged records").isGreaterThan(5);
  }

  private <V> void compare(Class<V> type, String declaration) throws Exception {
    JsonCodec<V> codec = JsonCodec.of(type);
    // An empty module would also bypass the quick path, but it relaxes the reading of times.
    JsonCodec<V> general = new JsonCodec<>(type, List.of());
    RecordType<V> quick = RecordType.of("any", codec, any -> ID);
    RecordType<V> jackson = RecordType.of("any", general, any -> ID);
    Records byQuick = Records.EMPTY;
    Records byJackson = Records.EMPTY;
    for (int i = 0; i < VALUES; i++) {
      V value = type.cast(new DrawnValues(random, i % 3 == 2).of(type));
      if (value == null) {
        continue;
      }
      String given = describe(value);
      String where = "seed " + SEED + ": " + declaration + "\nwith " + given;
      assertThat(general.encodeWhole(value)).as("Jackson alone must be the measure").isNull();
      Put expected = put(jackson, byJackson, value);
      Put actual = put(quick, byQuick, value);
      assertThat(actual.outcome).as("%s", where).isEqualTo(expected.outcome);
      assertThat(describe(value)).as("the caller's value, %s", where).isEqualTo(given);
      PlainJson.Whole<V> rebuilt = codec.encodeWhole(value);
      puts.count(rebuilt != null);
      if (rebuilt != null) { // a read shows this value only if it is immutable
        assertThat(describe(rebuilt.back()))
            .as("rebuilt, %s", where)
            .isEqualTo(describe(general.decode(rebuilt.bytes())));
      }
      byQuick = actual.records;
      byJackson = expected.records;
      byte[] whole = byJackson.bytes(jackson.key(ID)).orElse(null);
      for (int damage = 0; whole != null && damage <= DAMAGES; damage++) {
        byte[] stored = damage == 0 ? whole : DamagedJson.of(whole, random);
        assertThat(readAndReplace(quick, stored, value))
            .as("%s\nover %s", where, text(stored))
            .isEqualTo(readAndReplace(jackson, stored, value));
        (damage == 0 ? reads : damagedReads).count(codec.decodeFast(stored) != null);
      }
    }
  }

  private record Put(Records records, String outcome) {}

  private static <V> Put put(RecordType<V> type, Records before, V value) throws Exception {
    Records after;
    try {
      after = before.with(type, value);
    } catch (IllegalArgumentException e) {
      return new Put(before, "refused: " + e.getMessage());
    }
    V back = after.get(type, ID).orElseThrow();
    // The built-in classes count as immutable only with their own codec.
    boolean shared =
        PlainJson.BUILT_IN.contains(value.getClass().getName())
            || back == after.all(type).findFirst().orElseThrow();
    return new Put(
        after,
        (after == before ? "left " : "stored ")
            + text(after.bytes(type.key(ID)).orElseThrow())
            + (shared ? ", shared" : ", copied")
            + (back == value ? " as the caller's own " : " as ")
            + describe(back));
  }

  /** The put is over bytes that nobody has read, so it must find their unknown fields itself. */
  private static <V> List<String> readAndReplace(RecordType<V> type, byte[] stored, V value)
      throws Exception {
    Records loaded = Records.load(List.of(new StoredRecord(type.key(ID), stored)), List.of());
    return List.of(
        orRefusal(() -> describe(type.codec().decode(stored))), put(type, loaded, value).outcome);
  }

  private static String orRefusal(Callable<String> read) throws Exception {
    try {
      return read.call();
    } catch (IllegalArgumentException e) {
      return "unreadable: " + e.getMessage();
    }
  }

  /** Shows what {@code equals} hides: classes, orders, and the fields behind accessors. */
  private static String describe(Object value) throws ReflectiveOperationException {
    List<String> parts = new ArrayList<>();
    if (value == null) {
      return "null";
    } else if (value instanceof Optional<?> optional) {
      parts.add(describe(optional.orElse(null)));
    } else if (value instanceof Record) {
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        Field field = value.getClass().getDeclaredField(component.getName());
        field.setAccessible(true);
        parts.add(describe(field.get(value)));
      }
    } else if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        parts.add(describe(entry.getKey()) + "=" + describe(entry.getValue()));
      }
    } else if (value instanceof Collection<?> collection) {
      for (Object element : collection) {
        parts.add(describe(element));
      }
    } else if (value instanceof byte[] bytes) {
      parts.add(Arrays.toString(bytes));
    } else {
      parts.add(value instanceof Enum<?> constant ? constant.name() : value.toString());
    }
    String name = value.getClass().getSimpleName();
    if (name.matches("Hash(Set|Map)|Set12|SetN|MapN")) {
      parts.sort(null); // their order depends on capacities and on hashes of identities
    }
    return name + parts;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  private static URLClassLoader compile(String source, Path directory) throws Exception {
    Path file = Files.writeString(Files.createDirectory(directory).resolve("Drawn.java"), source);
    String classPath = System.getProperty("java.class.path");
    String[] arguments = {"-proc:none", "-encoding", "UTF-8", "-cp", classPath, file.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return new URLClassLoader(
        new URL[] {directory.toUri().toURL()}, JsonPathsTest.class.getClassLoader());
  }

  private static final class Share {
    private long all;
    private long quick;

    void count(boolean wasQuick) {
      all++;
      quick += wasQuick ? 1 : 0;
    }

    long percent() {
      return 100 * quick / all;
    }
  }
}
