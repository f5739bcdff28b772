package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.sleep;

import io.registrar.leader.LeaderElector;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sees what grows with age. It measures each instance every ten minutes. After three hours, nothing
 * may exceed three times the most that it had until then.
 */
final class Growth {
  private static final long LEARNS_FOR = 180 * MINUTE;

  private final Run run;
  private final Cluster cluster;
  private final Map<String, Long> most = new HashMap<>();

  Growth(Cluster cluster) {
    this.run = cluster.run;
    this.cluster = cluster;
  }

  void watch() throws InterruptedException {
    while (true) {
      sleep(10 * MINUTE);
      for (Machine machine : cluster.machines) {
        Instance instance = machine.instance;
        measured("threads", instance.process.threads().size(), 20);
        measured("bytes on disk", machine.host.disk.bytes(), 1 << 20);
        instance
            .look("objects", Growth::objectsOf)
            .ifPresent(it -> measured("objects", it, 20_000));
      }
    }
  }

  /**
   * @param slack for what a burst adds
   */
  private void measured(String what, long value, long slack) {
    run.trace(what + ": " + value);
    if (run.now() <= LEARNS_FOR) {
      most.merge(what, value, Math::max);
    } else {
      run.check(
          value <= 3 * most.getOrDefault(what, 0L) + slack,
          Promise.NOTHING_GROWS_WITHOUT_BOUND,
          what,
          value,
          most);
    }
  }

  /** All that the elector holds, its records included, through the product and the collections. */
  private static long objectsOf(LeaderElector elector) {
    // All identity hashes are equal here, so one set of all objects would be too slow.
    Map<String, Set<Object>> seen = new HashMap<>();
    Deque<Object> left = new ArrayDeque<>(List.of(elector));
    while (!left.isEmpty()) {
      Object next = left.remove();
      String type = next.getClass().getName();
      if (!type.startsWith("io.registrar.simulation")
          && seen.computeIfAbsent(type, any -> Collections.newSetFromMap(new IdentityHashMap<>()))
              .add(next)) {
        referencesOf(next).filter(Objects::nonNull).forEach(left::add);
      }
    }
    return seen.values().stream().mapToLong(Set::size).sum();
  }

  private static Stream<Object> referencesOf(Object holder) {
    if (holder instanceof Object[] array) {
      return Arrays.stream(array);
    }
    return Stream.<Class<?>>iterate(holder.getClass(), Objects::nonNull, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .filter(
            it ->
                !Modifier.isStatic(it.getModifiers())
                    && !it.getType().isPrimitive()
                    && it.trySetAccessible())
        .map(it -> valueOf(it, holder));
  }

  private static Object valueOf(Field field, Object holder) {
    try {
      return field.get(holder);
    } catch (IllegalAccessException e) {
      throw new LinkageError("it was made accessible", e);
    }
  }
}
