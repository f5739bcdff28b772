package io.registrar.tck;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * [Internal] The process in which {@link FailedOpens} opens a storage, so that the proxy's threads
 * and sockets are not counted. It answers each line of its input with one line.
 *
 * @hidden
 */
public final class OpeningProcess {
  static final String ANSWER = "answer ";
  static final String FAILED = "failed";
  static final String NO_GROWTH = "no growth";

  private final StorageTarget proxied;
  private final StorageTarget refused;
  private ProcessResources before;

  /** A storage that has opened in spite of a fault is closed once the network is healed. */
  private Optional<Storage> opened = Optional.empty();

  private OpeningProcess(StorageTarget proxied, StorageTarget refused) throws IOException {
    this.proxied = proxied;
    this.refused = refused;
    before = ProcessResources.now();
  }

  /**
   * Serves commands until its input ends.
   *
   * @param arguments the target behind the proxy, {@code --}, and one at a port that refuses
   */
  public static void main(String[] arguments) throws Exception {
    List<String> all = List.of(arguments);
    int split = all.lastIndexOf("--");
    OpeningProcess process =
        new OpeningProcess(
            StorageTarget.fromArguments(all.subList(0, split)),
            StorageTarget.fromArguments(all.subList(split + 1, all.size())));
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(ANSWER + process.answer(line.split(" ", -1)));
    }
    // The engine's process-wide threads must not keep this process alive.
    Runtime.getRuntime().halt(0);
  }

  private String answer(String[] command) throws IOException, StorageException {
    return switch (command[0]) {
      case "open" -> open(proxied, Duration.parse(command[1]));
      case "refused" -> open(refused, Duration.parse(command[1]));
      case "use" -> use();
      case "mark" -> mark();
      case "growth" -> growth();
      default -> throw new IllegalArgumentException("no such command: " + command[0]);
    };
  }

  private String open(StorageTarget target, Duration timeout) throws StorageException {
    long began = System.nanoTime();
    opened = AbandonedOpens.open(target, timeout);
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    return opened.isPresent() ? took.toString() : FAILED;
  }

  private String use() {
    opened.ifPresent(Storage::close);
    opened = Optional.empty();
    try (Storage storage = proxied.openSteadily()) {
      RegistryUnderTest.read(storage);
      return "used";
    } catch (StorageException e) {
      throw new AssertionError("the network is healthy again, but the next open failed: " + e, e);
    }
  }

  /** Takes the lowest of some counts, because a thread that is about to end would hide a leak. */
  private String mark() throws IOException {
    before = ProcessResources.now();
    for (int n = 0; n < 20; n++) {
      LockSupport.parkNanos(10_000_000);
      ProcessResources now = ProcessResources.now();
      before = now.within(before) ? now : before;
    }
    return "marked";
  }

  private String growth() throws IOException {
    ProcessResources after = OpenAndClose.settled(before);
    return after.within(before) ? NO_GROWTH : "before: " + before + ", after: " + after;
  }
}
