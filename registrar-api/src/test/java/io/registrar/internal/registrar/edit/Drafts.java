package io.registrar.internal.registrar.edit;

import io.registrar.Ages;
import io.registrar.Principal;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import java.time.Instant;
import java.util.List;

/** Drafts for tests that run operations without a registrar. */
public final class Drafts {
  private Drafts() {}

  public static Draft of(
      Records records, Principal principal, Instant local, Ages ages, RecordType<?>... registered) {
    return new Draft(
        records, new RegisteredTypes(List.of(registered)), principal, local, ages, Tokens.NONE);
  }
}
