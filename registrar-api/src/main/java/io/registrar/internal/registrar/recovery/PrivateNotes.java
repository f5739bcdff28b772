package io.registrar.internal.registrar.recovery;

import io.registrar.RegistrarOptions;
import io.registrar.record.Migration;
import io.registrar.record.PrivateKind;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.StorageException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a takeover that keeps the {@link PrivateKind}s: a kind stays private until a leader
 * registers a public type for it.
 */
record PrivateNotes(RegistrarOptions options, TakeoverCommits commits) {
  /** Call this before any record is converted into a private kind. */
  void add() throws StorageException {
    Set<String> missing = declared();
    missing.removeAll(PrivateKind.in(commits.records()));
    Records after = commits.records();
    for (String kind : missing) {
      after = PrivateKind.noted(after, kind);
    }
    commit(after, missing);
  }

  /** Call this after the conversion, so that a takeover which it refuses shows nothing. */
  void dropOutdated() throws StorageException {
    Set<String> outdated = new TreeSet<>(PrivateKind.in(commits.records()));
    outdated.retainAll(options.types().stream().map(RecordType::kind).toList());
    outdated.removeAll(declared());
    Records after = commits.records();
    for (String kind : outdated) {
      after = after.without(PrivateKind.keyOf(kind));
    }
    commit(after, outdated);
  }

  private Set<String> declared() {
    return Stream.concat(
            options.types().stream(), options.migrations().stream().flatMap(Migration::types))
        .filter(RecordType::isPrivate)
        .map(RecordType::kind)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void commit(Records after, Collection<String> kinds) throws StorageException {
    if (!kinds.isEmpty()) {
      commits.commit(commits.header(), after, kinds.stream().map(PrivateKind::keyOf).toList());
    }
  }
}
