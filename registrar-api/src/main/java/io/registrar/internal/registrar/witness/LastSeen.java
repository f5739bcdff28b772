package io.registrar.internal.registrar.witness;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.registrar.RegistryLoss;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.internal.registrar.header.Takeovers;
import io.registrar.spi.Storage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The recorded state of a registry.
 *
 * @param backend the storage provider that it was in
 * @param registry its id
 * @param epoch the highest epoch seen
 * @param version the highest acknowledged version seen
 * @param remembered the values of {@link Storage#toRemember}, for the next start
 * @param format of the file
 * @param takeover the newest of the registry's {@link Takeovers}, if it had any
 */
public record LastSeen(
    String backend,
    String registry,
    long epoch,
    long version,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> remembered,
    int format,
    @Nullable String takeover) {

  /** The state to record for a moved registry before it is first read from the target. */
  static LastSeen of(RegistrySuccessor there) {
    return new LastSeen(
        there.backend(),
        there.registry(),
        there.epoch(),
        there.version(),
        Map.of(),
        WitnessFile.FORMAT,
        null);
  }

  /** What is lost if no storage has this state. */
  RegistryLoss loss() {
    return new RegistryLoss(registry, epoch, version);
  }

  /** Files from earlier releases lack {@code remembered}. */
  public LastSeen {
    remembered = remembered == null ? Map.of() : Map.copyOf(remembered);
  }
}
