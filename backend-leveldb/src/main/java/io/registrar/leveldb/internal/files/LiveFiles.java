package io.registrar.leveldb.internal.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.READ;

import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.internal.base.disk.Presence;
import io.registrar.leveldb.internal.files.ByteCursor.MalformedException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a file that the store needs, and that somebody has deleted. It follows the manifest, so it
 * works on both engines: they create a file before the manifest names it, and delete it only after
 * the manifest has dropped it, except for {@link AbandonedEdits}. Thread-safe.
 */
public final class LiveFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LiveFiles.class);

  private final Path directory;
  private final OpenedDirectory opened;
  private final Manifest manifest = new Manifest();

  /** An engine begins a manifest only as it opens. Null until CURRENT has been read. */
  private @Nullable String manifestName;

  private long bytesRead;
  private Optional<Path> lastAnswer = Optional.empty();

  public LiveFiles(Path directory, OpenedDirectory opened) {
    this.directory = directory;
    this.opened = opened;
  }

  /** May block on the disk. */
  public synchronized Optional<Path> deleted() {
    try {
      lastAnswer = look();
    } catch (IOException | MalformedException e) {
      LOG.debug("{} cannot be examined, so the last answer stands", directory, e);
    }
    return lastAnswer;
  }

  private Optional<Path> look() throws IOException, MalformedException {
    if (isGone("CURRENT")) {
      return Optional.of(directory.resolve("CURRENT"));
    }
    if (manifestName == null) {
      String named = new String(opened.files().read("CURRENT"), ISO_8859_1);
      if (!named.matches("MANIFEST-\\d+\n")) {
        throw new MalformedException("a CURRENT that names no manifest");
      }
      manifestName = named.strip();
    }
    if (isGone(manifestName)) {
      return Optional.of(directory.resolve(manifestName));
    }
    List<String> unseen = needed(manifestName);
    unseen.removeAll(Set.copyOf(opened.files().names()));
    for (String name : unseen) {
      // The manifest is read last, because the engine may just have replaced the file.
      if (isGone(name) && needed(manifestName).contains(name)) {
        return unlessAbandoned(name, manifestName);
      }
    }
    return Optional.empty();
  }

  private Optional<Path> unlessAbandoned(String name, String edits)
      throws IOException, MalformedException {
    LogRecords all = LogRecords.read(opened.files().read(edits));
    Set<String> files = Set.copyOf(opened.files().names());
    if (AbandonedEdits.find(directory.resolve(edits), all.records(), files).isPresent()) {
      return Optional.empty();
    }
    // After another edit, the listing may lack files that the engine has just replaced.
    readNewEdits(edits);
    return bytesRead == all.validBytes() ? Optional.of(directory.resolve(name)) : lastAnswer;
  }

  private boolean isGone(String name) throws IOException {
    return !Presence.exists(directory.resolve(name));
  }

  /** A newer log is named as soon as its predecessor has become a table. */
  private List<String> needed(String edits) throws IOException, MalformedException {
    readNewEdits(edits);
    return manifest.files();
  }

  /** A manifest grows for as long as the store is open, so each edit is read once. */
  private void readNewEdits(String edits) throws IOException, MalformedException {
    int inBlock = (int) (bytesRead % LogRecords.BLOCK);
    long block = bytesRead - inBlock;
    try (FileChannel file = opened.files().open(edits, READ)) {
      byte[] tail = Channels.newInputStream(file.position(block)).readAllBytes();
      LogRecords records = LogRecords.read(tail, inBlock);
      for (byte[] edit : records.records()) {
        manifest.apply(edit);
      }
      bytesRead = block + records.validBytes();
    }
  }
}
