package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.example.master.Leader;
import io.registrar.example.master.StorageInfo;
import io.registrar.example.master.access.Permission;
import io.registrar.snapshot.SavePacer;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a snapshot file at {@code /snapshot}, optionally filtered by {@code kind} and {@code id}.
 * The leader reads from memory, a standby from the storage. Clients detect truncation by the
 * missing trailer.
 */
final class SnapshotResource implements Resource {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotResource.class);
  private static final Duration READ_WITHIN = Duration.ofMinutes(1);

  private final Leader leader;
  private final StorageInfo storageInfo;

  @Inject
  SnapshotResource(Leader leader, StorageInfo storageInfo) {
    this.leader = leader;
    this.storageInfo = storageInfo;
  }

  @Override
  public void install(Routes routes) {
    routes.get("/snapshot", Permission.READ, this::send);
  }

  private void send(Context ctx) {
    Selection only = selection(Query.of(ctx, List.of("kind", "id")));
    try (Snapshot snapshot = snapshot()) {
      ctx.status(200).contentType("application/gzip");
      if (only.equals(Selection.ALL)) {
        SnapshotFile.write(snapshot, ctx.outputStream(), pacing(ctx));
      } else {
        SnapshotFile.write(snapshot, only, ctx.outputStream(), Progress.NONE);
      }
    } catch (StorageException e) {
      throw new RequestException(503, "cannot take a snapshot now: " + e.getMessage());
    } catch (IOException e) {
      LOG.debug("client disconnected during a snapshot", e); // clients detect the truncation
    }
  }

  /** A full snapshot is treated as a backup, unless the client marks it as urgent. */
  private Progress pacing(Context ctx) {
    return "u=0".equals(ctx.header("Priority"))
        ? Progress.NONE
        : leader.registrar().map(SavePacer::yieldingTo).orElse(Progress.NONE);
  }

  static Selection selection(Query query) {
    try {
      return new Selection(query.find("kind"), query.find("id"));
    } catch (IllegalArgumentException e) {
      throw RequestException.malformed(String.valueOf(e.getMessage()));
    }
  }

  private Snapshot snapshot() throws StorageException {
    Optional<Registrar> registrar = leader.registrar();
    if (registrar.isPresent()) {
      return registrar.get().snapshot();
    }
    Storage storage = storageInfo.storage().orElseThrow(NotLeadingException::new);
    return storage.read(READ_WITHIN);
  }
}
