package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.AddressCodec;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes a hello, the first message on a connection: the letters {@code RLOG}, version, member id,
 * incarnation, ensemble if any, addresses. Version 2 appends the registry's name, and a hello
 * without a name stays at version 1. Every release ignores further bytes, except under version 1.
 */
final class HelloCodec {
  /** No hello of this version or a later one is longer. */
  static final int MOST_BYTES = 16 << 10;

  private static final int MAGIC = 0x524c4f47;
  private static final int WITHOUT_NAME = 1;
  private static final int VERSION = 2;

  private HelloCodec() {}

  static byte[] write(Hello hello) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    try {
      out.writeInt(MAGIC);
      out.writeByte(hello.registry().isPresent() ? VERSION : WITHOUT_NAME);
      out.writeShort(hello.who().member().id().value());
      out.writeLong(hello.who().member().incarnation().value());
      out.writeBoolean(hello.who().ensemble().isPresent());
      if (hello.who().ensemble().isPresent()) {
        out.writeLong(hello.who().ensemble().get().high());
        out.writeLong(hello.who().ensemble().get().low());
      }
      AddressCodec.write(out, hello.addresses());
      if (hello.registry().isPresent()) {
        out.writeUTF(hello.registry().get());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to a byte array failed", e);
    }
    return bytes.toByteArray();
  }

  /**
   * Reads a hello.
   *
   * @throws ConnectionRejectedException if the bytes are not a hello
   */
  static Hello read(byte[] bytes) throws ConnectionRejectedException {
    try {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
      if (in.readInt() != MAGIC) {
        throw new IOException("it speaks another protocol");
      }
      int version = in.readUnsignedByte();
      int id = in.readUnsignedShort();
      if (version < WITHOUT_NAME || id < 1) {
        throw new IOException("version " + version + ", member " + id);
      }
      Member member = new Member(new MemberId(id), new Incarnation(in.readLong()));
      Optional<EnsembleId> ensemble =
          in.readBoolean()
              ? Optional.of(new EnsembleId(in.readLong(), in.readLong()))
              : Optional.empty();
      Map<MemberId, InetSocketAddress> addresses = AddressCodec.read(in);
      String name = version == WITHOUT_NAME ? "" : in.readUTF();
      if (version == WITHOUT_NAME && in.read() >= 0) {
        throw new IOException("bytes after the end");
      }
      return new Hello(
          new PeerIdentity(member, ensemble),
          addresses,
          Optional.of(name).filter(it -> !it.isEmpty()));
    } catch (IOException e) {
      String what = e.getMessage() == null ? "too short" : e.getMessage();
      throw new ConnectionRejectedException(
          RejectReason.NOT_OURS, "its hello cannot be read: " + what);
    }
  }
}
