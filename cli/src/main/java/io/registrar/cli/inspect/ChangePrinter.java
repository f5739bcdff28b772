package io.registrar.cli.inspect;

import io.registrar.cli.OutputForm;
import io.registrar.record.Digest;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Prints how each complete update differs from the state before it, except for the first. */
final class ChangePrinter {
  private final InspectVerb verb;
  private final Map<RecordKey, Digest> known = new HashMap<>();
  private final List<StoredRecord> changed = new ArrayList<>();
  private final Set<RecordKey> gone = new TreeSet<>();

  /** That of the last complete update; negative before the first. */
  long version = -1;

  ChangePrinter(InspectVerb verb) {
    this.verb = verb;
  }

  /** Forgets an update that was cut short. */
  void discard() {
    changed.clear();
    gone.clear();
    if (version < 0) {
      known.clear();
    }
  }

  /** Begins an update that lists every record. */
  void reset() {
    discard();
    gone.addAll(known.keySet());
  }

  void put(StoredRecord record) {
    gone.remove(record.key());
    Digest digest = Digest.of(record.key(), record.value());
    if (version < 0) {
      known.put(record.key(), digest);
    } else if (!digest.equals(known.get(record.key()))) {
      changed.add(record);
    }
  }

  void delete(RecordKey key) {
    if (known.containsKey(key)) {
      gone.add(key);
    }
  }

  void commit(long now) {
    version = now;
    for (StoredRecord record : changed) {
      Digest before = known.put(record.key(), Digest.of(record.key(), record.value()));
      print(before == null ? "+" : "*", record);
    }
    for (RecordKey key : gone) {
      known.remove(key);
      print("-", new StoredRecord(key, new byte[0]));
    }
    discard();
  }

  private void print(String change, StoredRecord record) {
    String head = "{\"version\":" + version + ",\"change\":\"" + change + "\",\"record\":";
    if (verb.form() == OutputForm.JSON) {
      verb.out().println(head + SnapshotFile.line(record) + "}");
    } else {
      verb.out().println(version + " " + change + " " + record.key());
    }
  }
}
