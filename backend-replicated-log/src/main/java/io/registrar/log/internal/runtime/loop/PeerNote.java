package io.registrar.log.internal.runtime.loop;

import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import java.nio.ByteBuffer;

/**
 * A message between members outside the consensus protocol. Like protocol frames, it carries the
 * ensemble id: members of other logs may be connected briefly, and their leader announcements must
 * be ignored.
 */
record PeerNote(EnsembleId ensemble, Bytes content) {
  /** No protocol frame starts with this byte, since its first byte is its version. */
  private static final byte MARK = (byte) 0xFF;

  private static final int HEADER = 1 + 2 * Long.BYTES;

  static boolean isNote(Bytes frame) {
    return frame.size() >= HEADER && frame.at(0) == MARK;
  }

  /** Decodes a frame for which {@link #isNote} is true. */
  static PeerNote read(Bytes frame) {
    ByteBuffer in = ByteBuffer.wrap(frame.toArray()).position(1);
    EnsembleId ensemble = new EnsembleId(in.getLong(), in.getLong());
    byte[] content = new byte[in.remaining()];
    in.get(content);
    return new PeerNote(ensemble, Bytes.of(content));
  }

  Bytes frame() {
    ByteBuffer out = ByteBuffer.allocate(HEADER + content.size());
    out.put(MARK).putLong(ensemble.high()).putLong(ensemble.low()).put(content.toArray());
    return Bytes.of(out.array());
  }
}
