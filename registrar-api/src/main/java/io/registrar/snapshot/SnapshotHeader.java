package io.registrar.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.registrar.RegistryHead;
import io.registrar.record.Digest;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The first line of a snapshot file.
 *
 * @param format how the file is laid out
 * @param registry the id of the registry
 * @param epoch the epoch of its latest leader
 * @param version the version that is in the file
 * @param records how many records there are
 * @param digest the digest of all records
 * @param saved when the save started
 * @param head the registry's stored header, as a string of JSON
 * @param only the selection in a partial file; absent in a complete one
 */
public record SnapshotHeader(
    @JsonProperty(FORMAT_FIELD) int format,
    String registry,
    long epoch,
    long version,
    long records,
    Digest digest,
    Instant saved,
    String head,
    @Nullable Selection only) {
  /** The newest format that this program reads, and the one that it writes. */
  public static final int FORMAT = 1;

  /** Its presence identifies a snapshot file. */
  static final String FORMAT_FIELD = "registrar-snapshot";

  /**
   * The header for a file of this snapshot.
   *
   * @throws IncompatibleException if the source is not a registry
   */
  static SnapshotHeader of(Snapshot source, Instant now, Selection only)
      throws IncompatibleException {
    RegistryHead head = RegistryHead.of(source);
    return new SnapshotHeader(
        FORMAT,
        head.registry(),
        source.epoch(),
        source.version(),
        head.records(),
        head.digest(),
        now,
        new String(source.header().bytes(), StandardCharsets.UTF_8),
        only.equals(Selection.ALL) ? null : only);
  }
}
