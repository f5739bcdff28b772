package io.registrar.record.internal.json;

import io.registrar.record.internal.json.Shapes.Role;
import io.registrar.record.internal.json.Shapes.Slot;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Examines a put whose value equals the stored one by an embedder's own {@code equals}. It compares
 * fields first, because that is cheap, and encodes only if one differs.
 *
 * @param <V> the type of the values
 */
public final class DroppedUpdate<V> {
  private final String kind;
  private final Function<V, byte[]> encoder;
  private final Function<byte[], V> decoder;

  /** Null if the codec is an embedder's, which may store any field. */
  private final @Nullable JsonMapping json;

  /**
   * @param json null if the codec is an embedder's
   */
  public DroppedUpdate(
      String kind,
      Function<V, byte[]> encoder,
      Function<byte[], V> decoder,
      @Nullable JacksonCodec<V> json) {
    this.kind = kind;
    this.encoder = encoder;
    this.decoder = decoder;
    this.json = json == null ? null : json.mapping();
  }

  /**
   * Whether the value must be stored all the same, because only a record's final {@code equals}
   * hides the change. Warns of any other change, which is dropped.
   */
  public boolean mustBeStored(V value, V stored) {
    JsonMapping mapping = json == null ? JsonMapping.USUAL : json;
    return !SameFields.certainly(value, stored, mapping.shapes())
        && examine(value, stored, new Differences(mapping));
  }

  private boolean examine(V value, V stored, Differences differences) {
    Map<String, OwnEquals> suspects = new Changes(differences, Sides.AS_PUT).between(value, stored);
    if (!suspects.containsValue(OwnEquals.FINAL)
        && suspects.keySet().stream().allMatch(field -> LossWarnings.hasNamed(kind, field))) {
      return false;
    }
    Map<String, OwnEquals> changes;
    try {
      changes = confirmed(suspects, value, stored, differences);
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(DroppedUpdate.class).debug("an update could not be stored", e);
      changes = suspects;
    }
    if (changes.containsValue(OwnEquals.FINAL)) {
      return true;
    }
    changes.keySet().forEach(field -> LossWarnings.dropped(kind, field));
    return false;
  }

  /** Compares what readers would get. The stored bytes may have unknown fields or an older form. */
  private Map<String, OwnEquals> confirmed(
      Map<String, OwnEquals> suspects, V value, V stored, Differences differences) {
    byte[] before = encoder.apply(stored);
    byte[] put = encoder.apply(value);
    V back = Arrays.equals(put, before) ? stored : decoder.apply(put);
    if (json != null) {
      HiddenLosses.between(value, back, differences).warn(kind);
    }
    byte[] after = Arrays.equals(put, before) ? before : encoder.apply(back);
    if (Arrays.equals(after, before)) {
      return Map.of();
    }
    Map<String, OwnEquals> changes = new Changes(differences, Sides.DECODED).between(back, stored);
    return changes.isEmpty() && !isReordering(after, before) ? suspects : changes;
  }

  private static boolean isReordering(byte[] some, byte[] other) {
    int[] surplus = new int[256];
    for (byte one : some) {
      surplus[one & 0xff]++;
    }
    for (byte one : other) {
      surplus[one & 0xff]--;
    }
    return Arrays.stream(surplus).allMatch(count -> count == 0);
  }

  private enum Sides {
    /** A caller's value and a decoded one: any difference is a suspect. */
    AS_PUT,
    /** Two decoded values: a difference counts only if it can come from the bytes. */
    DECODED
  }

  /** The fields that differ, each with the {@code equals} that hides it. */
  private final class Changes extends FieldWalk {
    private final Sides sides;
    private Map<String, OwnEquals> found = Map.of();

    Changes(Differences differences, Sides sides) {
      super(differences);
      this.sides = sides;
    }

    Map<String, OwnEquals> between(V value, V stored) {
      run(value, stored);
      return found;
    }

    private void add(OwnEquals cover) {
      if (found.isEmpty()) {
        found = new LinkedHashMap<>();
      }
      found.merge(where(), cover, (one, other) -> one == OwnEquals.FINAL ? one : other);
    }

    @Override
    void unequal(@Nullable Object put, @Nullable Object stored, OwnEquals cover) {
      if (sides == Sides.AS_PUT || put == null || differences.find("", put, stored) != null) {
        add(cover);
      }
    }

    @Override
    void subclass(Object put, Object stored, OwnEquals cover) {
      add(cover);
    }

    @Override
    void otherClass(Object put, Object stored, OwnEquals cover) {
      add(cover);
    }

    @Override
    void field(Slot slot, Object put, Object stored, OwnEquals cover) {
      boolean hidden = slot.role() == Role.CACHE || slot.role() == Role.CONSTANT;
      if (hidden && sides == Sides.DECODED && json != null) {
        return;
      }
      Object now = slot.in(put);
      Object before = slot.in(stored);
      if (!slot.isTransparent() || !Objects.equals(now, before)) {
        walk(now, before, cover);
      }
    }
  }
}
