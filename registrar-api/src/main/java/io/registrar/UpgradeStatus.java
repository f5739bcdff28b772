package io.registrar;

import io.registrar.internal.base.value.Formats;
import java.util.List;
import java.util.Optional;

/**
 * [For embedders] The state of a registry's format upgrade. Formats change only when an operator
 * calls {@link Registrar#finishUpgrade}; until then any release that supports the current level can
 * lead.
 *
 * @param level the registry's feature level; a program that does not know it refuses to lead
 * @param newest the newest level that this program knows
 * @param olderMembers descriptions of the storage's members known to run an older release; other
 *     standby masters cannot be detected
 * @param waitsFor why the storage has not switched to this level's format yet; empty if it has
 */
public record UpgradeStatus(
    int level, int newest, List<String> olderMembers, Optional<String> waitsFor) {
  /** Copies the list. */
  public UpgradeStatus {
    olderMembers = List.copyOf(olderMembers);
  }

  /** The newest level that this program knows, whether it leads or not. */
  public static int newestLevel() {
    return Formats.NEWEST_LEVEL;
  }

  /** Whether everything is stored in the newest formats that this program supports. */
  public boolean isFinished() {
    return level >= newest && waitsFor.isEmpty();
  }
}
