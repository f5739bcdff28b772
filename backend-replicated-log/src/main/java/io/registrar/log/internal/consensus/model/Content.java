package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaLimits;
import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.ValueCodec;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;

/**
 * The content of an entry. Every replica reads the log with the same rules ({@link EntryRules}), so
 * that all agree on which entries take effect.
 */
public sealed interface Content {
  /**
   * The largest payload that any codec reads, in bytes; {@link ReplicaLimits} sets the working
   * limit.
   */
  int MAX_PAYLOAD_BYTES = 64 << 20;

  /** The longest owner, in bytes. */
  int MAX_OWNER_BYTES = 1024;

  /** Content that the application proposes with {@link Input.Propose}. */
  sealed interface OfApplication extends Content permits Append, Chunk, Cut {
    /** The epoch of the session that proposes it. */
    long epoch();
  }

  /** Fills a position whose entry, if there was one, was certainly not chosen. */
  record NoOp() implements Content {}

  /**
   * A new epoch: takes effect if its number is above the one in force, and ends every earlier
   * session.
   *
   * @param number of the epoch, from 1
   * @param owner of the session, at most {@value Content#MAX_OWNER_BYTES} bytes
   */
  record BeginEpoch(long number, Bytes owner) implements Content {}

  /**
   * A batch: takes effect only if both its epoch and the version that it follows are those in force
   * at its position; then {@code version} is in force.
   *
   * @param epoch of the session that wrote it
   * @param follows the version that it is based on
   * @param version the version that it produces, above {@code follows}
   * @param payload the application's bytes
   */
  record Append(long epoch, long follows, long version, Bytes payload) implements OfApplication {}

  /**
   * A chunk of a snapshot of the state just before {@code begin}. Chunk 0 opens a snapshot and
   * abandons any open one; each further one must be the next, and of the same {@code begin}.
   *
   * @param epoch of the session that wrote it
   * @param begin the {@link LogBase#begin} of the snapshot
   * @param index from 0
   * @param payload the application's bytes
   */
  record Chunk(long epoch, Position begin, int index, Bytes payload) implements OfApplication {}

  /**
   * Truncates the log: every position before {@code base.begin()} is no longer needed. Takes effect
   * only if its epoch is in force, the snapshot that is open has this begin and exactly this many
   * chunks, and the begin is above the present one.
   *
   * @param epoch of the session that wrote it
   * @param base summarizes the discarded positions
   * @param chunks how many the snapshot has, at least 1
   */
  record Cut(long epoch, LogBase base, int chunks) implements OfApplication {}

  /**
   * A membership: governs every position after its own. Takes effect if it was made for the
   * position at which it is chosen.
   *
   * @param membership whose {@link Membership#since} is the position it was proposed at
   */
  record ChangeMembership(Membership membership) implements Content {}

  /** Writes a kind and the fields. */
  default void write(WireWriter out) {
    if (this instanceof NoOp) {
      out.u8(0);
    } else if (this instanceof BeginEpoch epoch) {
      out.u8(1).i64(epoch.number).bytes(epoch.owner);
    } else if (this instanceof Append append) {
      out.u8(2).i64(append.epoch).i64(append.follows).i64(append.version).bytes(append.payload);
    } else if (this instanceof Chunk chunk) {
      out.u8(3).i64(chunk.epoch);
      ValueCodec.write(chunk.begin, out);
      out.i32(chunk.index).bytes(chunk.payload);
    } else if (this instanceof Cut cut) {
      out.u8(4).i64(cut.epoch);
      ValueCodec.write(cut.base, out);
      out.i32(cut.chunks);
    } else if (this instanceof ChangeMembership change) {
      out.u8(5);
      ValueCodec.write(change.membership, out);
    }
  }

  /** The number of bytes that {@link #write} produces. Avoids copying a batch on every commit. */
  default int encodedSize() {
    if (this instanceof Append append) {
      return 1 + 3 * Long.BYTES + Integer.BYTES + append.payload.size();
    }
    if (this instanceof Chunk chunk) {
      return 1 + 2 * Long.BYTES + 2 * Integer.BYTES + chunk.payload.size();
    }
    WireWriter out = new WireWriter();
    write(out);
    return out.finish().size();
  }

  /** Reads what {@link #write} wrote. */
  static Content read(WireReader in) throws MalformedException {
    int kind = in.u8();
    return switch (kind) {
      case 0 -> new NoOp();
      case 1 -> new BeginEpoch(in.natural(), in.bytes(MAX_OWNER_BYTES));
      case 2 -> new Append(in.natural(), in.natural(), in.natural(), in.bytes(MAX_PAYLOAD_BYTES));
      case 3 ->
          new Chunk(
              in.natural(), ValueCodec.readPosition(in), in.i32(), in.bytes(MAX_PAYLOAD_BYTES));
      case 4 -> new Cut(in.natural(), ValueCodec.readLogBase(in), in.i32());
      case 5 -> new ChangeMembership(ValueCodec.readMembership(in));
      default -> throw new MalformedException("unknown content kind " + kind);
    };
  }
}
