package io.registrar.benchmark.peer;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member of Aeron Cluster: a sorted map, as for SOFAJRaft. A message is the write's
 * number followed by {@link JraftMember#entry}, and the reply is that number.
 */
final class AeronMap implements ClusteredService {
  private static final int KEY_OFFSET = Long.BYTES + 1;

  private final Map<String, byte[]> records = new ConcurrentSkipListMap<>();
  private final AeronPauses pauses;
  private @Nullable Cluster cluster;

  AeronMap(AeronPauses pauses) {
    this.pauses = pauses;
  }

  @Override
  public void onStart(Cluster cluster, Image snapshot) {
    this.cluster = cluster;
  }

  @Override
  public void onSessionMessage(
      ClientSession session, long time, DirectBuffer in, int offset, int length, Header header) {
    pauses.sawWrite();
    int keyLength = in.getByte(offset + Long.BYTES);
    byte[] value = new byte[length - KEY_OFFSET - keyLength];
    in.getBytes(offset + KEY_OFFSET + keyLength, value);
    records.put(in.getStringWithoutLengthAscii(offset + KEY_OFFSET, keyLength), value);
    // On a follower the offer does nothing, and succeeds.
    while (mustRetry(session.offer(in, offset, Long.BYTES))) {
      Objects.requireNonNull(cluster).idleStrategy().idle();
    }
  }

  private static boolean mustRetry(long offered) {
    return offered == Publication.BACK_PRESSURED || offered == Publication.ADMIN_ACTION;
  }

  @Override
  public void onTakeSnapshot(ExclusivePublication out) {
    throw new IllegalStateException("the benchmark never asks Aeron Cluster for a snapshot");
  }

  // The map depends on none of these events.

  @Override
  public void onSessionOpen(ClientSession session, long time) {}

  @Override
  public void onSessionClose(ClientSession session, long time, CloseReason reason) {}

  @Override
  public void onTimerEvent(long id, long time) {}

  @Override
  public void onRoleChange(Cluster.Role role) {}

  @Override
  public void onTerminate(Cluster cluster) {}
}
