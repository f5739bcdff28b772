package io.registrar.log.registry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What can happen to a segment of a running member. */
enum Rot {
  CHANGED_BYTE,
  DELETED,
  TRUNCATED,
  /** The segment's name leads to a directory, so that each read fails as on a bad sector. */
  READ_ERROR;

  /** Stands in each value, so that the damage hits what has been written. */
  static final String MARK = "may-rot";

  /** Spoils a segment of this directory. Empty if the one drawn has no value, or has just gone. */
  Optional<Path> strike(Path directory, RandomGenerator random) {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> all = files.filter(it -> it.toString().endsWith(".log")).sorted().toList();
      // A link would bring back an older segment that is deleted meanwhile.
      Path segment = all.get(this == READ_ERROR ? all.size() - 1 : random.nextInt(all.size()));
      if (Files.isSymbolicLink(segment)) {
        return Optional.of(segment);
      }
      String text = new String(Files.readAllBytes(segment), StandardCharsets.ISO_8859_1);
      int last = text.lastIndexOf(MARK);
      if (last < 0) {
        return Optional.empty();
      }
      spoil(segment, text.indexOf(MARK, random.nextInt(last + 1)));
      return Optional.of(segment);
    } catch (NoSuchFileException justDeleted) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void spoil(Path segment, int offset) throws IOException {
    if (this == DELETED) {
      Files.delete(segment);
    } else if (this == READ_ERROR) {
      Path home = segment.getParent().getParent().getParent();
      Path target = Files.createTempDirectory(home, "unreadable");
      Files.createFile(target.resolve("filler"));
      Path link = Files.createSymbolicLink(home.resolve("link"), target);
      Files.move(link, segment, StandardCopyOption.ATOMIC_MOVE);
    } else {
      try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
        if (this == TRUNCATED) {
          file.truncate(offset);
        } else {
          file.write(ByteBuffer.wrap(new byte[] {'#'}), offset);
        }
      }
    }
  }
}
