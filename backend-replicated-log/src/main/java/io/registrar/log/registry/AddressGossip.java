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
 * Tells the other members, again and again, where each one is by the latest word, and where the
 * master is that this one belongs to. So a member that was away when another moved learns it when
 * it is back. No fact of the log rests on it. Thread-safe.
 */
final class AddressGossip {

  /** More than an ensemble has. */
  private static final int MOST = 64;

  /** Notes about other matters begin with lower numbers. */
  private static final int KIND = 4;

  /** Whoever takes this note for one of those finds a text in it that is longer than the note. */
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

  /** The master that this member belongs to is here. */
  void masterIs(MemberId self, String address) {
    own = address;
    masters.put(self, address);
  }

  /** Where the master of a member is, if it has said so. */
  Optional<String> masterOf(MemberId member) {
    return Optional.ofNullable(masters.get(member)).filter(address -> !address.isEmpty());
  }

  /** Called each second. Sends even what has not changed: a member may have just restarted. */
  void tell() {
    byte[] gossip = encode();
    others.get().forEach(member -> send.accept(member, gossip));
  }

  /** A note has come from another member of this log. */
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
      // A restarting member names no master yet; its last address is where to ask why.
      if (!master.isEmpty() && (masters.size() < MOST || masters.containsKey(from))) {
        masters.put(from, master);
      }
      words.forEach(book::hear);
    } catch (IOException | IllegalArgumentException e) {
      return; // from outside, and no note of ours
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
      throw new UncheckedIOException("an array takes every byte", e);
    }
    return bytes.toByteArray();
  }
}
