package io.registrar;

import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The registrar could not be recovered. The message says what was found, where, and
 * what to do.
 */
public final class RecoveryException extends RegistrarException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable RegistryLoss loss;

  /**
   * @since 2.0.0
   */
  public RecoveryException(String message, @Nullable Throwable cause, @Nullable RegistryLoss loss) {
    super(message, cause);
    this.loss = loss;
  }

  /**
   * What this machine has seen and the storage lacks, if that is the reason: {@link
   * RegistryLoss#acceptIn} lets all masters lead without it.
   */
  public Optional<RegistryLoss> loss() {
    return Optional.ofNullable(loss);
  }

  /**
   * The records that this program cannot read, if that is the reason: {@code
   * RegistrarOptions.Builder.setAside} lets it lead without them.
   */
  public List<RecordKey> unreadable() {
    return getCause() instanceof UnreadableRecordsException records ? records.keys() : List.of();
  }
}
