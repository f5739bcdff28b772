package io.registrar;

import io.registrar.internal.DecodingFailure;
import io.registrar.internal.header.RegistryHeader;
import io.registrar.internal.header.StoredRegistry;
import io.registrar.internal.recovery.RegistryValidation;
import io.registrar.record.MesosKinds;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.StoredFields;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** [For embedders] Reads a whole registry and reports any damage, without leading it. */
public final class RegistryCheck {
  private RegistryCheck() {}

  /**
   * Verifies the records against the header and decodes those of known types.
   *
   * @param types the types that are known; records of other kinds are only counted
   * @return one sentence per problem; empty if there is none
   * @throws StorageException if the records cannot be read; {@code DamagedException} gives the
   *     location
   */
  public static List<String> run(Snapshot snapshot, Collection<RecordType<?>> types)
      throws StorageException {
    return check(snapshot, records -> types);
  }

  /**
   * For a tool that lacks the program's types. A kind of Mesos counts as the program's own unless
   * it has a built-in record.
   *
   * @hidden
   */
  public static List<String> ofAnyProgram(Snapshot snapshot) throws StorageException {
    return check(
        snapshot,
        records ->
            RegistrarOptions.BUILT_IN.stream()
                .filter(
                    it ->
                        !MesosKinds.has(it.kind())
                            || records.stored(it.kind()).anyMatch(MesosKinds::isBuiltIn))
                .toList());
  }

  private static List<String> check(
      Snapshot snapshot, Function<Records, Collection<RecordType<?>>> types)
      throws StorageException {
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
              + "; stop no master, and see \"Records changed by hand\" in the runbook");
    }
    for (RecordType<?> type : types.apply(records)) {
      records.stored(type.kind()).forEach(record -> read(record, type, findings));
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
