package io.registrar.internal.registrar.witness;

import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.spi.RecordKey;
import java.util.List;

/**
 * Records that this program cannot decode. Its texts quote no value.
 *
 * @param keys sorted, and never empty
 * @param cause why one of them fails
 * @param version of the registry in which they were found
 */
public record Unreadable(List<RecordKey> keys, String cause, long version) {
  public static UnfitRegistryException refusal(UnreadableRecordsException found, long version) {
    return new UnfitRegistryException(
        new Unreadable(found.keys(), DecodingFailure.causeOf(found), version), found);
  }

  /** Names the records, the cause and the commands that help. */
  public String explanation() {
    String named = UnreadableRecordsException.some(keys);
    String what =
        keys.size() == 1
            ? "the record " + named + " cannot be read by this program (" + cause + ")"
            : keys.size()
                + " records cannot be read by this program (one for "
                + cause
                + "): "
                + named;
    return what
        + "; use the program that wrote it, or see it with 'registrar get', and repair it with"
        + " 'registrar put' or 'registrar set-aside'"
        + (keys.size() == 1
            ? ""
            : "; 'registrar set-aside "
                + keys.get(0).kind()
                + " --unreadable --dry_run' at this master counts those of that kind");
  }
}
