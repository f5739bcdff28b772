package io.registrar.internal.registrar.header;

import io.registrar.RegistryLoss;
import io.registrar.RegistryOrigin;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The form in which a restore in place stores its origin.
 *
 * <p>Such a registry's version begins beyond the loss, so {@link RegistryHeader#tokenOffset} must
 * not add that loss again. Its formula cannot change, or tokens would go back whenever masters of
 * 2.0.0 and of a later release take turns. So the stored origin has the loss's version, which makes
 * the offset 0, and the backup's version goes into the name, as {@code REGISTRY@VERSION}. No master
 * has seen that name, so no witness or watch of 2.0.0 takes the lost commits for restored ones.
 */
final class RaisedOrigin {
  private static final Pattern NAME = Pattern.compile("(.+)@(\\d{1,18})");

  private RaisedOrigin() {}

  static RegistryOrigin of(RegistryOrigin backup, RegistryLoss loss) {
    String name = backup.registry() + "@" + backup.version();
    return new RegistryOrigin(name, backup.epoch(), loss.version(), backup.role());
  }

  /** The backup that a raised origin stands for. Any other origin stands for itself. */
  static RegistryOrigin source(RegistryOrigin stored) {
    Matcher name = NAME.matcher(stored.registry());
    return name.matches()
        ? new RegistryOrigin(
            name.group(1), stored.epoch(), Long.parseLong(name.group(2)), stored.role())
        : stored;
  }
}
