package io.registrar.internal.tools.inspect;

import io.registrar.RegistrarOptions;
import io.registrar.RegistryHead;
import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.internal.registrar.recovery.RegistryValidation;
import io.registrar.record.MesosKinds;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.StoredFields;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * [Internal] Reads a whole registry and reports any damage, without leading it.
 *
 * @hidden
 */
public final class RegistryCheck {
  private RegistryCheck() {}

  /**
   * Verifies the records against the header and decodes those of the built-in types. It is for a
   * tool that lacks the program's types, so a kind of Mesos counts as the program's own unless it
   * has a built-in record.
   *
   * @return one sentence per problem; empty if there is none
   * @throws StorageException if the records cannot be read; {@code DamagedException} gives the
   *     location
   */
  public static List<String> ofAnyProgram(Snapshot snapshot) throws StorageException {
    RegistryHead head = RegistryHead.of(snapshot);
    Records records = StoredRegistry.records(snapshot);
    List<String> findings = new ArrayList<>();
    if (records.size() != head.records() || !records.digest().equals(head.digest())) {
      findings.add(
          "the header counts "
              + head.records()
              + " records with digest "
              + head.digest()
              + ", and there are "
              + records.size()
              + " with digest "
              + records.digest()
              + ": "
              + RegistryValidation.explain(RegistryHeader.read(snapshot.header()), records)
              + "; stop no master, and see \"Records changed by hand\" in docs/disasters.md");
    }
    for (RecordType<?> type : RegistrarOptions.BUILT_IN) {
      String kind = type.kind();
      if (!MesosKinds.has(kind) || records.stored(kind).anyMatch(MesosKinds::isBuiltIn)) {
        records.stored(kind).forEach(record -> read(record, type, findings));
      }
    }
    return findings;
  }

  private static <V> void read(StoredRecord record, RecordType<V> type, List<String> findings) {
    try {
      V value = StoredFields.read(type, record.value());
      if (!type.keyOf(value).equals(record.key())) {
        findings.add("the record " + record.key() + " cannot be read: its value has another id");
      }
    } catch (IllegalArgumentException e) {
      findings.add("the record " + record.key() + " cannot be read: " + DecodingFailure.causeOf(e));
    }
  }
}
