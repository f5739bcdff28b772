package io.registrar.internal.registrar.header;

import io.registrar.RegistryLoss;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One accepted {@link RegistryLoss}, as the header keeps it for watches and for the history.
 *
 * @param by the registry that accepted it; a release that does not know this field hands it on to
 *     copies, for which it does not hold
 * @param kept for a loss of that registry itself, the last version that survived; otherwise 0
 * @param noted whether a leader has written it into the history
 */
public record Acceptance(String by, RegistryLoss loss, long kept, boolean noted) {
  /** Few, because every commit carries them. */
  private static final int KEPT = 4;

  /** Those of a header's field that hold for its registry, oldest first. */
  public static List<Acceptance> of(String registry, @Nullable List<Acceptance> stored) {
    return stored == null
        ? List.of()
        : stored.stream().filter(one -> registry.equals(one.by)).toList();
  }

  List<Acceptance> after(List<Acceptance> earlier) {
    return Stream.concat(earlier.stream(), Stream.of(this))
        .skip(Math.max(0, earlier.size() + 1 - KEPT))
        .toList();
  }

  Acceptance asNoted() {
    return new Acceptance(by, loss, kept, true);
  }

  /** Whether the state of that registry at that version had commits that were given up. */
  boolean undoes(String registry, long version) {
    return loss.registry().equals(registry)
        && version > kept
        && version <= AcceptedLosses.beyond(loss).version();
  }

  /** For the history. */
  public String detail() {
    return loss.registry().equals(by)
        ? loss + ": the commits after version " + kept + " are lost"
        : loss + ": this registry takes its place";
  }
}
