package io.registrar.log.internal.runtime;

import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import java.nio.ByteBuffer;

/**
 * What one member tells another outside of the protocol. It names its ensemble, as frames of the
 * protocol do: members of other logs are connected for a while, and who leads those concerns nobody
 * here.
 */
record PeerNote(EnsembleId ensemble, Bytes content) {
  /** No frame of the protocol begins so: its first byte is its version. */
  private static final byte MARK = (byte) 0xFF;

  private static final int HEADER = 1 + 2 * Long.BYTES;

  static boolean isOne(Bytes frame) {
    return frame.size() >= HEADER && frame.at(0) == MARK;
  }

  /** Reads a frame that {@link #isOne}. */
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
