package io.registrar.tck.wire;

import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Limits;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.wire.WireMessage.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * A correct storage at a {@link WireServer}, with several requests a call, feeds and an election.
 */
final class WireStorage implements Storage, HeadLookup, MergedChanges {
  private final WireClient client;
  private final WireElection election;
  private final Limits limits;

  WireStorage(WireClient client) {
    this(client, Limits.LEAST, ServerMistake.NONE);
  }

  WireStorage(WireClient client, Limits limits, ServerMistake mistake) {
    this.limits = limits;
    this.client = client;
    this.election = new WireElection(client, mistake);
  }

  @Override
  public Limits limits() {
    return limits;
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE, Capability.SHARED, Capability.ELECTION, Capability.CHANGES);
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    client.requireOpen();
    Deadline end = Deadline.after(timeout);
    try {
      do {
        String before =
            client.get(WireMessage.LATEST, end, WireLayout.EPOCH).value(WireLayout.EPOCH);
        long epoch = Math.max(WireLayout.number(before), floor.epoch()) + 1;
        // With its condition, this write harms no later session if it arrives late.
        Reply fence =
            client.write(
                Map.of(WireLayout.EPOCH, before),
                Map.of(WireLayout.EPOCH, Long.toString(epoch)),
                end);
        if (fence.done()) {
          return new WireSession(client, snapshot(fence.revision(), end), floor, limits);
        }
      } while (!end.hasPassed());
      throw client.unavailable("acquire", end, null);
    } catch (IOException e) {
      throw client.unavailable("acquire", end, e);
    }
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    client.requireOpen();
    Deadline end = Deadline.after(timeout);
    try {
      return snapshot(WireMessage.LATEST, end);
    } catch (IOException e) {
      throw client.unavailable("read", end, e);
    }
  }

  @Override
  public Head readHead(Duration timeout) throws StorageException {
    try (Snapshot snapshot = read(timeout)) {
      return new Head(snapshot.version(), snapshot.epoch(), snapshot.header());
    }
  }

  @Override
  public Election election() throws StorageException {
    client.requireOpen();
    return election;
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    client.requireOpen();
    return new WireFeed(client, afterVersion);
  }

  @Override
  public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
    return changes(afterVersion);
  }

  @Override
  public void close() {
    client.close();
    election.close();
  }

  private WireSnapshot snapshot(long revision, Deadline end) throws IOException {
    return new WireSnapshot(
        client, client.get(revision, end, WireLayout.EPOCH, WireLayout.HEAD), end.length());
  }
}
