package io.registrar.cli.inspect;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.record.Digest;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar watch}: polls the registry and prints its changes. */
@Command(
    name = "watch",
    customSynopsis = "registrar watch [KIND] [--master=URL | --registry=NAME OPTION...]",
    sortOptions = false,
    description = {
      "Shows records as they are added (+), changed (*) and deleted (-), until interrupted.",
      "Polls every few seconds, so a change that is undone between two polls is missed."
    })
public final class WatchVerb extends InspectVerb {
  private final Map<RecordKey, Digest> known = new HashMap<>();
  private long version = -1;

  @Parameters(arity = "0..1", paramLabel = "KIND", description = "Watches only this record kind.")
  private @Nullable String kind;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "2",
      description = "The polling interval. Default: ${DEFAULT-VALUE}")
  private int seconds = 2;

  @Option(names = "--times", paramLabel = "N", description = "Exits after this many polls.")
  private int times = Integer.MAX_VALUE;

  public WatchVerb(StorageCatalog catalog) {
    super(catalog);
  }

  @Override
  Selection selection() {
    return new Selection(Optional.ofNullable(kind), Optional.empty());
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    if (seconds < 1 || times < 1) {
      throw new ParameterException(
          spec().commandLine(),
          "--seconds and --times must be 1 or more; got " + seconds + ", " + times);
    }
    int status = super.call();
    for (int polls = 1; polls < times && !out().checkError(); polls++) {
      TimeUnit.SECONDS.sleep(seconds);
      status = super.call();
    }
    return status;
  }

  @Override
  ExitStatus print(Found found) throws StorageException {
    long now = found.snapshot().version();
    if (now == version) {
      return ExitStatus.OK;
    }
    TreeSet<RecordKey> gone = new TreeSet<>(known.keySet());
    for (Optional<StoredRecord> next = found.next(); next.isPresent(); next = found.next()) {
      StoredRecord record = next.get();
      gone.remove(record.key());
      Digest digest = Digest.of(record.key(), record.value());
      Digest before = known.put(record.key(), digest);
      if (version >= 0 && !digest.equals(before)) {
        printChange(now, before == null ? "+" : "*", record.key(), SnapshotFile.line(record));
      }
    }
    for (RecordKey key : gone) {
      known.remove(key);
      printChange(now, "-", key, SnapshotFile.line(new StoredRecord(key, new byte[0])));
    }
    version = now;
    return ExitStatus.OK;
  }

  private void printChange(long now, String change, RecordKey key, String line) {
    if (form() == OutputForm.JSON) {
      out()
          .println(
              "{\"version\":" + now + ",\"change\":\"" + change + "\",\"record\":" + line + "}");
    } else {
      out().println(now + " " + change + " " + key);
    }
  }
}
