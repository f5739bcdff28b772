package io.registrar.log.registry;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Periodically sends the other members the latest known address of every member, and the address of
 * this member's master. A member that was down while another moved thus learns the new address when
 * it returns. The log's safety does not depend on this. Thread-safe.
 */
final class AddressGossip {

  /** Larger than any ensemble. */
  private static final int MOST = 64;

  /** The first byte of the note. Other kinds of note use lower values. */
  private static final int KIND = 4;

  /** Decoders of other kinds of note read this as an impossible string length, and reject it. */
  private static final int NO_TEXT = 0xFFFF;

  private final AddressBook book;
  private final Supplier<Collection<MemberId>> others;
  private final BiConsumer<MemberId, byte[]> send;
  private final Map<MemberId, String> masters = new ConcurrentHashMap<>();
  private volatile String own = "";

  AddressGossip(
      AddressBook book, Supplier<Collection<MemberId>> others, BiConsumer<MemberId, byte[]> send) {
    this.book = book;
    this.others = others;
    this.send = send;
  }

  /** Sets the address of this member's master. */
  void masterIs(MemberId self, String address) {
    own = address;
    masters.put(self, address);
  }

  /** The address of a member's master, if the member has announced it. */
  Optional<String> masterOf(MemberId member) {
    return Optional.ofNullable(masters.get(member)).filter(address -> !address.isEmpty());
  }

  /** Called each second. Sends even what has not changed: a member may have just restarted. */
  void tell() {
    byte[] gossip = encode();
    others.get().forEach(member -> send.accept(member, gossip));
  }

  /** Handles a note from another member of this log. */
  void noted(MemberId from, Bytes note) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(note.toArray()))) {
      if (in.readUnsignedByte() != KIND || in.readUnsignedShort() != NO_TEXT) {
        return;
      }
      String master = in.readUTF();
      Map<MemberId, AddressBook.DatedAddress> words = new TreeMap<>();
      for (int left = Math.min(MOST, in.readUnsignedShort()); left > 0; left--) {
        MemberId about = new MemberId(in.readUnsignedShort());
        long since = in.readLong();
        words.put(about, new AddressBook.DatedAddress(MemberAddress.read(in.readUTF()), since));
      }
      // A restarting member announces no master yet; keep its last address for diagnosis.
      if (!master.isEmpty() && (masters.size() < MOST || masters.containsKey(from))) {
        masters.put(from, master);
      }
      words.forEach(book::hear);
    } catch (IOException | IllegalArgumentException e) {
      return; // malformed, or another kind of note
    }
  }

  private byte[] encode() {
    Map<MemberId, AddressBook.DatedAddress> said = book.said();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(KIND);
      out.writeShort(NO_TEXT);
      out.writeUTF(own);
      out.writeShort(said.size());
      for (Map.Entry<MemberId, AddressBook.DatedAddress> word : said.entrySet()) {
        out.writeShort(word.getKey().value());
        out.writeLong(word.getValue().since());
        out.writeUTF(MemberAddress.write(word.getValue().address()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to a byte array failed", e);
    }
    return bytes.toByteArray();
  }
}
