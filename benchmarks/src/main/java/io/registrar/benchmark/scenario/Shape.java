package io.registrar.benchmark.scenario;

import io.registrar.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A form of record that nothing was tuned for.
 *
 * @param value of an id and a revision
 * @param most how many fit into a registry beside the others
 */
record Shape<V>(
    RecordType<V> type, Function<V, String> id, BiFunction<String, Long, V> value, int most) {
  static final List<Shape<?>> ALL =
      List.of(
          of("tiny", Tiny.class, Tiny::id, Tiny::new, Integer.MAX_VALUE),
          of("nested", Nested.class, Nested::id, Nested::of, 5_000),
          of("bean", Bean.class, Bean::getId, Bean::of, Integer.MAX_VALUE));

  private static <V> Shape<V> of(
      String kind,
      Class<V> type,
      Function<V, String> id,
      BiFunction<String, Long, V> value,
      int most) {
    return new Shape<>(RecordType.json(kind, type, id), id, value, most);
  }

  /** Ids share their first eight characters in groups of ten. */
  static String idOf(long number) {
    return "r" + (10_000_000 + number);
  }

  record Tiny(String id, long revision) {}

  /** About 20 kB. */
  record Nested(String id, long revision, List<Step> steps) {
    Nested {
      steps = List.copyOf(steps);
    }

    static Nested of(String id, long revision) {
      return new Nested(id, revision, IntStream.range(0, 140).mapToObj(Step::of).toList());
    }
  }

  record Step(String name, List<String> command, Map<String, String> environment, Tiny cache) {
    Step {
      command = List.copyOf(command);
      environment = Map.copyOf(environment);
    }

    static Step of(int n) {
      return new Step(
          "step-" + n,
          List.of("make", "target-" + n),
          Map.of("LANG", "C.UTF-8", "SHARD", "shard-" + n),
          new Tiny("cache-" + n, n));
    }
  }

  /** Mutable, so each reader decodes its own. */
  public static final class Bean {
    private String id = "";
    private String owner = "";
    private long revision;

    static Bean of(String id, long revision) {
      Bean bean = new Bean();
      bean.setId(id);
      bean.setOwner("team-" + revision % 100);
      bean.setRevision(revision);
      return bean;
    }

    public String getId() {
      return id;
    }

    public void setId(String id) {
      this.id = id;
    }

    public String getOwner() {
      return owner;
    }

    public void setOwner(String owner) {
      this.owner = owner;
    }

    public long getRevision() {
      return revision;
    }

    public void setRevision(long revision) {
      this.revision = revision;
    }
  }
}
