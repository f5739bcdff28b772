package io.registrar.server.fleet;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A fleet's journal: one line before each request and one after each response. Each is passed to
 * the operating system before the fleet continues, so the journal survives a process crash. An
 * unterminated last line is ignored.
 *
 * <p>The first line names the fleet by its seed. Not thread-safe.
 */
final class FleetJournal implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final RandomAccessFile file;

  private FleetJournal(RandomAccessFile file) {
    this.file = file;
  }

  /**
   * Opens a new journal, or one with the same seed, for appending.
   *
   * @param expectedStates receives the entries of earlier runs
   * @throws IOException also if another fleet is using the file
   */
  static FleetJournal append(Path path, long seed, ExpectedStates expectedStates)
      throws IOException {
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    boolean ready = false;
    try {
      lockExclusively(file.getChannel(), path);
      long whole = file.length() == 0 ? 0 : resume(file.getChannel(), path, seed, expectedStates);
      file.setLength(whole);
      file.seek(whole);
      FleetJournal journal = new FleetJournal(file);
      if (whole == 0) {
        journal.write(JSON.createObjectNode().put("fleet", seed));
      }
      ready = true;
      return journal;
    } finally {
      if (!ready) {
        file.close();
      }
    }
  }

  /** Locks the file until it is closed, without blocking readers. */
  private static void lockExclusively(FileChannel file, Path path) throws IOException {
    boolean locked;
    try {
      locked = file.tryLock(Long.MAX_VALUE - 1, 1, false) != null;
    } catch (OverlappingFileLockException e) {
      locked = false; // by this process
    }
    if (!locked) {
      throw new IOException(path + " is in use by another fleet; give this one another --file");
    }
  }

  private static long resume(FileChannel file, Path path, long seed, ExpectedStates expectedStates)
      throws IOException {
    JournalReader journalReader;
    try {
      journalReader = JournalReader.of(file);
      journalReader.replay(expectedStates);
    } catch (IOException e) {
      throw new IOException(path + " cannot be resumed: " + Causes.message(e), e);
    }
    if (journalReader.seed() != seed) {
      throw new IOException(
          path
              + " belongs to the fleet with --seed="
              + journalReader.seed()
              + "; give that seed, or another file");
    }
    return journalReader.bytes();
  }

  /** A request is about to be sent. */
  void sent(int agent, AgentStatus target) throws IOException {
    write(
        JSON.createObjectNode()
            .put("agent", agent)
            .put("sent", target.presence().name())
            .put("generation", target.generation()));
  }

  /** The last request of this agent was acknowledged. */
  void acknowledged(int agent) throws IOException {
    write(JSON.createObjectNode().put("agent", agent).put("answer", "acknowledged"));
  }

  /** The last request of this agent certainly had no effect. */
  void failed(int agent) throws IOException {
    write(JSON.createObjectNode().put("agent", agent).put("answer", "failed"));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private void write(ObjectNode line) throws IOException {
    file.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
