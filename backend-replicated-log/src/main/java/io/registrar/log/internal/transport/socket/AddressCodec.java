package io.registrar.log.internal.transport.socket;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Encodes addresses: a count, then each member's id, port and unresolved host. */
public final class AddressCodec {
  /** No host name is longer (RFC 1035, 2.3.4). */
  private static final int MAX_HOST_BYTES = 255;

  /**
   * The most bytes of addresses that are written. This keeps a hello, the first message on a
   * connection, below half of {@code HelloCodec.MOST_BYTES}, which every release accepts. The first
   * 30 addresses fit however long their host names are. {@link AddressBook#mostNeeded} puts the
   * most important addresses first, so only the least important ones are ever left out.
   */
  private static final int MOST_BYTES = 30 * (MAX_HOST_BYTES + 5);

  private record Line(MemberId member, byte[] host, int port) {}

  private AddressCodec() {}

  /** Writes as many addresses as fit, in the order of the map, and omits the rest. */
  public static void write(DataOutputStream out, Map<MemberId, InetSocketAddress> addresses)
      throws IOException {
    List<Line> lines = new ArrayList<>();
    int room = MOST_BYTES;
    for (Map.Entry<MemberId, InetSocketAddress> entry : addresses.entrySet()) {
      byte[] host = entry.getValue().getHostString().getBytes(StandardCharsets.UTF_8);
      boolean fits = host.length <= MAX_HOST_BYTES && host.length + 5 <= room;
      if (fits && lines.size() < AddressBook.MAX_LEARNED) {
        room -= host.length + 5;
        lines.add(new Line(entry.getKey(), host, entry.getValue().getPort()));
      }
    }
    out.writeByte(lines.size());
    for (Line line : lines) {
      out.writeShort(line.member.value());
      out.writeShort(line.port);
      out.writeByte(line.host.length);
      out.write(line.host);
    }
  }

  /** Encodes the addresses as the content of a packet. */
  public static Bytes write(Map<MemberId, InetSocketAddress> addresses) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      write(new DataOutputStream(bytes), addresses);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to a byte array failed", e);
    }
    return Bytes.of(bytes.toByteArray());
  }

  /**
   * Reads a packet's content.
   *
   * @throws ConnectionRejectedException for anything that {@link #write(Map)} did not make
   */
  public static Map<MemberId, InetSocketAddress> readWhole(Bytes content)
      throws ConnectionRejectedException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(content.toArray()));
    try {
      Map<MemberId, InetSocketAddress> addresses = read(in);
      if (in.read() < 0) {
        return addresses;
      }
    } catch (IOException e) {
      throw new ConnectionRejectedException(
          RejectReason.MALFORMED, "addresses that cannot be read");
    }
    throw new ConnectionRejectedException(RejectReason.MALFORMED, "bytes after the addresses");
  }

  /**
   * Reads addresses.
   *
   * @throws IOException for anything that {@link #write(DataOutputStream, Map)} did not make
   */
  public static Map<MemberId, InetSocketAddress> read(DataInputStream in) throws IOException {
    Map<MemberId, InetSocketAddress> addresses = new LinkedHashMap<>();
    int count = in.readUnsignedByte();
    if (count > AddressBook.MAX_LEARNED) {
      throw new IOException(count + " addresses");
    }
    for (int i = 0; i < count; i++) {
      int id = in.readUnsignedShort();
      int port = in.readUnsignedShort();
      byte[] host = new byte[in.readUnsignedByte()];
      in.readFully(host);
      if (id < 1 || host.length < 1) {
        throw new IOException("an address of member " + id);
      }
      addresses.put(
          new MemberId(id),
          InetSocketAddress.createUnresolved(new String(host, StandardCharsets.UTF_8), port));
    }
    return addresses;
  }
}
