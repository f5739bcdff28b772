package io.registrar.log.internal.runtime.offline;

import io.registrar.internal.base.disk.DirectoryHandle;
import io.registrar.internal.base.disk.FileErrors;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A small file outside the log's directory that records the ensemble id and the members' addresses,
 * so that a lost log can be recovered from them. Replaced atomically and synced.
 */
public final class EnsembleFile implements EnsembleMemory {
  private static final String NOT_KNOWN = "-";
  private static final String MEMBER = "member.";

  /** The timestamp of a member's address. Older releases omit it. */
  private static final String SINCE = "since.";

  /** A member's address according to the flags at the last start. */
  private static final String GIVEN = "given.";

  /** This member's listening address. */
  private static final String LISTENED = "listened";

  /** See {@link FoundingPermission}. */
  private static final String MAY_FOUND = "may_found";

  private final Path file;
  private final boolean mayFound;
  private String written;
  private final Optional<EnsembleId> ensemble;
  private final Map<MemberId, Optional<AddressBook.DatedAddress>> members;
  private final Map<MemberId, InetSocketAddress> givenBefore;
  private final Optional<InetSocketAddress> listenedBefore;
  private volatile Map<MemberId, InetSocketAddress> given = Map.of();
  private volatile Optional<InetSocketAddress> listens = Optional.empty();
  private volatile @Nullable OpenedDirectory directory;

  private EnsembleFile(Path file, LogOptions.Beginning beginning, String written)
      throws IOException {
    this.file = file;
    this.written = written;
    Properties read = new Properties();
    try {
      read.load(new StringReader(written));
      this.ensemble = Optional.ofNullable(read.getProperty("ensemble")).map(EnsembleFile::ensemble);
      this.mayFound =
          beginning == LogOptions.Beginning.ALLOWED
              || (beginning == LogOptions.Beginning.IF_PERMITTED && read.containsKey(MAY_FOUND));
      this.members = members(read);
      this.givenBefore = givenBefore(read);
      this.listenedBefore =
          Optional.ofNullable(read.getProperty(LISTENED)).map(MemberAddress::read);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          file
              + " is not a valid ensemble file ("
              + e.getMessage()
              + "); restore it, or remove it if the log beside it is intact",
          e);
    }
  }

  public static EnsembleFile at(Path file, LogOptions.Beginning beginning) throws IOException {
    String text;
    try {
      text = Files.readString(file);
    } catch (NoSuchFileException e) {
      text = "";
    } catch (IOException e) {
      throw FileErrors.named(file, e);
    }
    return new EnsembleFile(file, beginning, text);
  }

  private static EnsembleId ensemble(String text) {
    if (text.length() != 32) {
      throw new IllegalArgumentException("ensemble=" + text);
    }
    return new EnsembleId(
        Long.parseUnsignedLong(text.substring(0, 16), 16),
        Long.parseUnsignedLong(text.substring(16), 16));
  }

  private static Map<MemberId, Optional<AddressBook.DatedAddress>> members(Properties read) {
    Map<MemberId, Optional<AddressBook.DatedAddress>> members = new TreeMap<>();
    for (String name : read.stringPropertyNames()) {
      if (name.startsWith(MEMBER)) {
        String id = name.substring(MEMBER.length());
        String text = read.getProperty(name);
        long since = Long.parseLong(read.getProperty(SINCE + id, "0"));
        members.put(
            new MemberId(Integer.parseInt(id)),
            text.equals(NOT_KNOWN)
                ? Optional.empty()
                : Optional.of(new AddressBook.DatedAddress(MemberAddress.read(text), since)));
      }
    }
    return members;
  }

  private static Map<MemberId, InetSocketAddress> givenBefore(Properties read) {
    Map<MemberId, InetSocketAddress> given = new TreeMap<>();
    for (String name : read.stringPropertyNames()) {
      if (name.startsWith(GIVEN)) {
        given.put(
            new MemberId(Integer.parseInt(name.substring(GIVEN.length()))),
            MemberAddress.read(read.getProperty(name)));
      }
    }
    return given;
  }

  @Override
  public Optional<EnsembleId> ensemble() {
    return ensemble;
  }

  /** The members recorded in the file, with their addresses where known. */
  public Map<MemberId, Optional<AddressBook.DatedAddress>> members() {
    return members;
  }

  /**
   * Whether the flags gave the same address at the last start. If so it may be stale: flags stay in
   * a unit file, and the member may have moved since.
   */
  public boolean wasConfigured(MemberId member, InetSocketAddress address) {
    InetSocketAddress before = givenBefore.get(member);
    return before != null && MemberAddress.write(before).equals(MemberAddress.write(address));
  }

  /** This member's listening address in its previous run, if known. */
  public Optional<InetSocketAddress> listenedBefore() {
    return listenedBefore;
  }

  /** Records the addresses in the flags, for comparison at the next start. */
  public void recordConfigured(Map<MemberId, InetSocketAddress> now) {
    given = Map.copyOf(now);
  }

  /** Records this member's own configured and listening addresses. */
  public void recordConfigured(MemberId self, InetSocketAddress address, InetSocketAddress listen) {
    Map<MemberId, InetSocketAddress> now = new TreeMap<>(given);
    now.put(self, address);
    given = Map.copyOf(now);
    listens = Optional.of(listen);
  }

  @Override
  public Damage damageIfEmpty() {
    return ensemble.isEmpty() && mayFound ? Damage.none() : Damage.lost(ensemble);
  }

  void permitFounding() throws IOException {
    replace("# Written by 'registrar log init'. Do not edit or copy.\n" + MAY_FOUND + "=true\n");
  }

  @Override
  public void keep(EnsembleId now, Membership membership, AddressBook addresses)
      throws IOException {
    StringBuilder text =
        new StringBuilder("# Which log is kept beside this file. Do not edit.\n")
            .append("ensemble=")
            .append(now)
            .append('\n');
    for (MemberId id : membership.voters().keySet()) {
      String address = addresses.find(id).map(MemberAddress::write).orElse(NOT_KNOWN);
      line(text, MEMBER, id, address);
      addresses.announcement(id).ifPresent(it -> line(text, SINCE, id, Long.toString(it.since())));
    }
    new TreeMap<>(given)
        .forEach((id, address) -> line(text, GIVEN, id, MemberAddress.write(address)));
    listens.ifPresent(
        at -> text.append(LISTENED).append('=').append(MemberAddress.write(at)).append('\n'));
    if (!text.toString().equals(written)) {
      replace(text.toString());
      written = text.toString();
    }
  }

  private static void line(StringBuilder text, String name, MemberId id, String value) {
    text.append(name).append(id.value()).append('=').append(value).append('\n');
  }

  private void replace(String text) throws IOException {
    DirectoryHandle files = DirectoryHandle.byPath(parent());
    OpenedDirectory opened = directory;
    if (opened != null) {
      opened.reopenIfMadeAnew();
      files = opened.files();
    }
    try {
      files.replace(
          name(), name() + ".new", ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
      files.sync();
    } catch (IOException e) {
      throw FileErrors.named(file, e);
    }
  }

  /** From now until {@link #close}, writes reach only the directory that is at the path now. */
  public void holdDirectory() throws IOException {
    directory = new OpenedDirectory(parent(), name()::equals);
  }

  private Path parent() {
    return Optional.ofNullable(file.getParent()).orElse(Path.of("."));
  }

  private String name() {
    return String.valueOf(file.getFileName());
  }

  @Override
  public void close() throws IOException {
    OpenedDirectory opened = directory;
    if (opened != null) {
      opened.close();
    }
  }
}
