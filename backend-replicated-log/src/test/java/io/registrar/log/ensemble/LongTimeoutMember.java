package io.registrar.log.ensemble;

import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.StorageTarget;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * A member in a process of its own, whose calls may take minutes: {@code write N} commits records 1
 * to N of 20 KB each, {@code read} counts those that it finds. Ends when its input does.
 */
public final class LongTimeoutMember {
  private static final Duration CALL = Duration.ofMinutes(5);
  private static final int BYTES = 20_000;

  private LongTimeoutMember() {}

  /** Opens the target that the arguments name, and obeys line by line. */
  public static void main(String[] arguments) throws Exception {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    BufferedReader commands =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    StorageTarget target = StorageTarget.fromArguments(List.of(arguments));
    try (Storage storage = open(target)) {
      out.println("opened");
      for (String line = commands.readLine(); line != null; line = commands.readLine()) {
        if (line.equals("read")) {
          out.println("read " + count(storage));
        } else {
          write(storage, Integer.parseInt(line.substring("write ".length())));
          out.println("written");
        }
      }
    }
  }

  private static Storage open(StorageTarget target) throws StorageException {
    StorageProvider provider = target.newProvider();
    return provider.open(
        StorageSettings.read(provider, target.registry(), target.workDirectory(), target.options()),
        CALL);
  }

  private static void write(Storage storage, int records) throws StorageException {
    try (StorageSession session = storage.acquire("test", Floor.NONE, CALL)) {
      session.snapshot().close();
      for (int i = 1; i <= records; i++) {
        session.commit(
            Batch.of(Header.of(new byte[] {1}))
                .put(new RecordKey("agent", "a" + i), new byte[BYTES])
                .build(),
            CALL);
      }
    }
  }

  private static int count(Storage storage) throws StorageException {
    int found = 0;
    try (Snapshot snapshot = storage.read(CALL)) {
      while (snapshot.next().isPresent()) {
        found++;
      }
    }
    return found;
  }
}
