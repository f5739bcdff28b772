package io.registrar;

import io.registrar.internal.registrar.header.LossAcceptance;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * [For embedders] Commits that a master has seen and its storage lacks, as after a restore or the
 * promotion of a lagging replica. Masters refuse to lead, naming the loss in {@link
 * RecoveryException#loss()}, until an operator accepts it.
 *
 * <p>The name that any one master reports covers all others that know the same registry, even if
 * they have seen more. Commits made after the acceptance are not covered: losing those is a new
 * loss, with a new name.
 *
 * @param registry the id of the registry that the master has seen
 * @param epoch the latest epoch that it has seen
 * @param version the latest version that it has seen
 */
public record RegistryLoss(String registry, long epoch, long version) {
  /** The lengths keep the header small, and leave room above the numbers. */
  private static final Pattern NAME = Pattern.compile("([\\w-]{1,64}):(\\d{1,18}):(\\d{1,18})");

  /**
   * Reads the form that {@link #toString} writes.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static RegistryLoss parse(String name) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'" + name + "' is not REGISTRY:EPOCH:VERSION; copy it from the message that reports it");
    }
    return new RegistryLoss(
        parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
  }

  /**
   * Lets all masters lead the registry in this storage in spite of this loss. If that is another
   * registry, this declares the named one lost for good. Take the loss from a refusal, since any is
   * accepted. Needs no leader, and deposes one if it changes anything. The next leader writes it
   * into the history. Blocks; safe to repeat.
   *
   * @param timeout the positive timeout for each storage call
   * @return false if it was accepted before
   * @throws IncompatibleException if the storage holds no active registry
   */
  public boolean acceptIn(Storage storage, Duration timeout) throws StorageException {
    return new LossAcceptance(this, storage, timeout).commit();
  }

  /**
   * Whether {@link #acceptIn} has been done here. Fences nobody. Blocks.
   *
   * @throws IncompatibleException if the storage holds no active registry
   */
  public boolean isAcceptedIn(Storage storage, Duration timeout) throws StorageException {
    return new LossAcceptance(this, storage, timeout).isCommitted();
  }

  /** The name that {@code registrar accept-loss} takes: {@code REGISTRY:EPOCH:VERSION}. */
  @Override
  public String toString() {
    return registry + ":" + epoch + ":" + version;
  }
}
