package io.registrar.log.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Periodically sends the other members the latest known addresses of the members, and the address
 * of this member's master and whether it would refuse to lead. A member that was down while another
 * moved thus learns the new address when it returns. The log's safety does not depend on this.
 * Thread-safe.
 */
final class AddressGossip {

  /** Larger than any ensemble. A further member frees the entry of the one silent longest. */
  private static final int MAX_MEMBERS = 64;

  /** Follows the kind; {@link NoteKind} says why. */
  private static final int INVALID_STRING_LENGTH = 0xFFFF;

  private record Master(String address, boolean refuses) {}

  private final AddressBook book;
  private final Supplier<Collection<MemberId>> others;
  private final BiConsumer<MemberId, byte[]> send;

  /** By member, in the order of their last notes. */
  @GuardedBy("this")
  private final Map<MemberId, Master> masters = new LinkedHashMap<>();

  private volatile Optional<MemberId> self = Optional.empty();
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
    this.self = Optional.of(self);
  }

  /** The address of a member's master, if the member has announced it. */
  Optional<String> masterOf(MemberId member) {
    String address = self.equals(Optional.of(member)) ? ownMaster : master(member).address();
    return Optional.of(address).filter(it -> !it.isEmpty());
  }

  void refuseWhile(BooleanSupplier condition) {
    refuses = condition;
  }

  boolean wouldRefuse(MemberId member) {
    return master(member).refuses();
  }

  private synchronized Master master(MemberId member) {
    return masters.getOrDefault(member, new Master("", false));
  }

  private synchronized void heard(MemberId member, Master announced) {
    // A restarting member announces no master yet; keep its last address for diagnosis.
    String address = announced.address().isEmpty() ? master(member).address() : announced.address();
    masters.remove(member);
    masters.put(member, new Master(address, announced.refuses()));
    if (masters.size() > MAX_MEMBERS) {
      masters.remove(masters.keySet().iterator().next());
    }
  }

  /** Called each second. Sends even what has not changed: a member may have just restarted. */
  void broadcast() {
    byte[] gossip = encode();
    others.get().forEach(member -> send.accept(member, gossip));
  }

  /** Handles a note from another member of this log. */
  void onNote(MemberId from, Bytes note) {
    if (!NoteKind.ADDRESSES.matches(note)) {
      return;
    }
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(note.toArray()))) {
      in.skipNBytes(1);
      if (in.readUnsignedShort() != INVALID_STRING_LENGTH) {
        return;
      }
      String master = in.readUTF();
      Map<MemberId, AddressBook.DatedAddress> addresses = new LinkedHashMap<>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        MemberId about = new MemberId(in.readUnsignedShort());
        long since = in.readLong();
        addresses.put(about, new AddressBook.DatedAddress(MemberAddress.read(in.readUTF()), since));
      }
      heard(from, new Master(master, in.read() == 1));
      addresses.forEach(book::merge);
    } catch (IOException | IllegalArgumentException e) {
      return; // malformed
    }
  }

  private byte[] encode() {
    Map<MemberId, AddressBook.DatedAddress> announced = book.announcements();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(NoteKind.ADDRESSES.code());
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
