package io.registrar.tck.wire;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.CellElection;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;

/** A {@link WireStorage} with a cell's election and a loaded script. It makes one mistake. */
final class ScriptedStorage extends ForwardingStorage {
  private static final Limits LARGE = new Limits(1 << 20, 16 << 20, Limits.LEAST_BATCH_KEYS);

  private final WireClient client;
  private final LoadedScript script;
  private final ServerMistake mistake;
  private final CellElection election;

  ScriptedStorage(WireClient client, LoadedScript script, ServerMistake mistake) {
    super(
        new WireStorage(
            client,
            mistake == ServerMistake.WRITES_WITHOUT_A_TIMEOUT ? LARGE : Limits.LEAST,
            mistake));
    this.client = client;
    this.script = script;
    this.mistake = mistake;
    election =
        new CellElection(
            new MistakenCell(new WireCell(client), script, mistake),
            "the cell",
            Duration.ofSeconds(2));
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    StorageSession session = super.acquire(owner, floor, timeout);
    return mistake == ServerMistake.CLOSE_DELETES_LARGE_PARTS
        ? new PartsDeletingSession(session, client)
        : session;
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    Snapshot snapshot = super.read(timeout);
    if (mistake == ServerMistake.CLOSE_DELETES_LARGE_PARTS) {
      PartsDeletingSession.requireParts(client, snapshot.header(), Deadline.after(timeout));
    }
    return snapshot;
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    ChangeFeed feed = super.changes(afterVersion);
    return mistake == ServerMistake.FEED_LOADS_ITS_SCRIPT_ONCE
        ? new ScriptedFeed(feed, script)
        : feed;
  }

  @Override
  public Election election() throws StorageException {
    client.requireOpen();
    return switch (mistake) {
      case WINS_FROM_THE_REPLY, RENEWS_FROM_THE_REPLY ->
          super.election(); // a cell cannot make them
      default -> election;
    };
  }

  @Override
  public void close() {
    election.close();
    script.scripts().close();
    super.close();
  }

  private record ScriptedFeed(ChangeFeed feed, LoadedScript script) implements ChangeFeed {
    @Override
    public ChangeEvent next(Duration timeout) throws StorageException {
      script.require();
      return feed.next(timeout);
    }

    @Override
    public void close() {
      feed.close();
    }
  }
}
