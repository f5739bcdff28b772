package io.registrar.internal.registrar.header;

import io.registrar.RegistryLoss;
import io.registrar.spi.Floor;
import org.jspecify.annotations.Nullable;

/**
 * The target of a move, used to update witness files that still point to the source.
 *
 * @param backend the storage provider that it is in now
 * @param registry the id that it has there
 * @param epoch an epoch that it has reached there
 * @param version a version that it has reached there
 * @param sharing how further masters use that storage, if that was recorded
 */
public record RegistrySuccessor(
    String backend, String registry, long epoch, long version, @Nullable Sharing sharing) {

  /** What the target must exceed, since witnesses may record this position already. */
  public Floor floor() {
    return new Floor(epoch, version);
  }

  /** What is lost if the target is. */
  public RegistryLoss loss() {
    return new RegistryLoss(registry, epoch, version);
  }

  /** What a master that finds the source moved should do. */
  public String advice() {
    return (sharing == null ? Sharing.UNKNOWN : sharing).adviceToAnyMaster();
  }
}
