package io.registrar.log.internal.consensus.wire;

import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Coded;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads what {@link WireWriter} wrote.
 *
 * <ol>
 *   <li>Nothing is allocated before its length has been checked against what is left of the input
 *       and against its bound.
 *   <li>Whatever the input, the only failure is {@link MalformedException}.
 * </ol>
 */
public final class WireReader {
  private final Bytes input;

  /** The offset of the next byte to read. */
  private int at;

  public WireReader(Bytes input) {
    this.input = input;
  }

  /** Reads one element. */
  @FunctionalInterface
  public interface Element<T> {
    T read(WireReader in) throws MalformedException;
  }

  public int u8() throws MalformedException {
    need(1);
    return input.at(at++) & 0xff;
  }

  public int i32() throws MalformedException {
    need(4);
    int value = input.intAt(at);
    at += 4;
    return value;
  }

  public long i64() throws MalformedException {
    long high = i32();
    return high << 32 | i32() & 0xffff_ffffL;
  }

  /** A number that must not be negative: a position, a round, an epoch, a version. */
  public long natural() throws MalformedException {
    long value = i64();
    if (value < 0) {
      throw new MalformedException("negative number at byte " + (at - 8));
    }
    return value;
  }

  /** Reads a counter, and rejects values near overflow, which no valid writer produces. */
  public long counter() throws MalformedException {
    long value = natural();
    if (value > Long.MAX_VALUE / 2) {
      throw new MalformedException("counter out of range: " + value);
    }
    return value;
  }

  public Bytes bytes(int limit) throws MalformedException {
    int length = count(limit, 1);
    Bytes value = input.slice(at, length);
    at += length;
    return value;
  }

  public <T> Optional<T> optional(Element<T> element) throws MalformedException {
    return switch (u8()) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(element.read(this));
      default -> throw new MalformedException("invalid presence flag at byte " + (at - 1));
    };
  }

  public <T> List<T> many(int limit, Element<T> element) throws MalformedException {
    int count = count(limit, 1);
    List<T> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      values.add(element.read(this));
    }
    return values;
  }

  public <E extends Coded> E choice(E[] values) throws MalformedException {
    int code = u8();
    for (E value : values) {
      if (value.code() == code) {
        return value;
      }
    }
    throw new MalformedException("choice " + code + " of " + values.length);
  }

  boolean exhausted() {
    return at == input.size();
  }

  /** Rejects trailing bytes, which no valid encoding has. */
  public void end() throws MalformedException {
    if (!exhausted()) {
      throw new MalformedException((input.size() - at) + " bytes after the end");
    }
  }

  private int count(int limit, int elementBytes) throws MalformedException {
    int count = i32();
    if (count < 0 || count > limit || (long) count * elementBytes > input.size() - at) {
      throw new MalformedException("invalid length " + count + ", limit " + limit);
    }
    return count;
  }

  private void need(int bytes) throws MalformedException {
    if (input.size() - at < bytes) {
      throw new MalformedException("input truncated at byte " + at);
    }
  }
}
