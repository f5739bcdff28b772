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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Periodically sends the other members the latest known address of every member, and the address of
 * this member's master and whether it would refuse to lead. A member that was down while another
 * moved thus learns the new address when it returns. The log's safety does not depend on this.
 * Thread-safe.
 */
final class AddressGossip {

  /** Larger than any ensemble. */
  private static final int MAX_MEMBERS = 64;

  /** The first byte of the note. Other kinds of note use lower values. */
  private static final int KIND = 4;

  /** Decoders of other kinds of note read this as an impossible string length, and reject it. */
  private static final int INVALID_STRING_LENGTH = 0xFFFF;

  private final AddressBook book;
  private final Supplier<Collection<MemberId>> others;
  private final BiConsumer<MemberId, byte[]> send;
  private final Map<MemberId, String> masters = new ConcurrentHashMap<>();
  private final Set<MemberId> refusing = ConcurrentHashMap.newKeySet();
  private volatile String ownMaster = "";
  private volatile BooleanSupplier refuses = () -> false;

  AddressGossip(
      AddressBook book, Supplier<Collection<MemberId>> others, BiConsumer<MemberId, byte[]> send) {
    this.book = book;
    this.others = others;
    this.send = send;
  }

  /** Sets the address of this member's master. */
  void setMaster(MemberId self, String address) {
    ownMaster = address;
    masters.put(self, address);
  }

  /** The address of a member's master, if the member has announced it. */
  Optional<String> masterOf(MemberId member) {
    return Optional.ofNullable(masters.get(member)).filter(address -> !address.isEmpty());
  }

  void refuseWhile(BooleanSupplier condition) {
    refuses = condition;
  }

  boolean wouldRefuse(MemberId member) {
    return refusing.contains(member);
  }

  /** Called each second. Sends even what has not changed: a member may have just restarted. */
  void broadcast() {
    byte[] gossip = encode();
    others.get().forEach(member -> send.accept(member, gossip));
  }

  /** Handles a note from another member of this log. */
  void onNote(MemberId from, Bytes note) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(note.toArray()))) {
      if (in.readUnsignedByte() != KIND || in.readUnsignedShort() != INVALID_STRING_LENGTH) {
        return;
      }
      String master = in.readUTF();
      Map<MemberId, AddressBook.DatedAddress> addresses = new TreeMap<>();
      for (int left = Math.min(MAX_MEMBERS, in.readUnsignedShort()); left > 0; left--) {
        MemberId about = new MemberId(in.readUnsignedShort());
        long since = in.readLong();
        addresses.put(about, new AddressBook.DatedAddress(MemberAddress.read(in.readUTF()), since));
      }
      // A restarting member announces no master yet; keep its last address for diagnosis.
      if (!master.isEmpty() && (masters.size() < MAX_MEMBERS || masters.containsKey(from))) {
        masters.put(from, master);
      }
      // Earlier releases end the note before this byte, and ignore it.
      if (in.read() == 1 && (refusing.size() < MAX_MEMBERS || refusing.contains(from))) {
        refusing.add(from);
      } else {
        refusing.remove(from);
      }
      addresses.forEach(book::merge);
    } catch (IOException | IllegalArgumentException e) {
      return; // malformed, or another kind of note
    }
  }

  private byte[] encode() {
    Map<MemberId, AddressBook.DatedAddress> announced = book.announcements();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(KIND);
      out.writeShort(INVALID_STRING_LENGTH);
      out.writeUTF(ownMaster);
      out.writeShort(announced.size());
      for (Map.Entry<MemberId, AddressBook.DatedAddress> entry : announced.entrySet()) {
        out.writeShort(entry.getKey().value());
        out.writeLong(entry.getValue().since());
        out.writeUTF(MemberAddress.write(entry.getValue().address()));
      }
      out.writeBoolean(refuses.getAsBoolean());
    } catch (IOException e) {
      throw new UncheckedIOException("writing to a byte array failed", e);
    }
    return bytes.toByteArray();
  }
}
