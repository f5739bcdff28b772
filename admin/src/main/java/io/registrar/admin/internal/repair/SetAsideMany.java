package io.registrar.admin.internal.repair;

import io.registrar.Refusal;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.edit.Verbatim;
import io.registrar.record.Digest;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sets records of one kind aside: all or none, with one entry in the history. It returns their
 * number. The request names them, because the master that cannot read them need not be the leader.
 *
 * @param keys distinct, and never empty
 * @param replaces the sum of the digests of the values that are expected
 */
record SetAsideMany(List<RecordKey> keys, Digest replaces) implements DraftOperation<Integer> {
  List<Replacement> plan(Records records) throws Refusal {
    RepairRequest.requireNotOurs(keys.get(0).kind());
    List<Replacement> moves = new ArrayList<>();
    Digest found = Digest.EMPTY;
    for (RecordKey key : keys) {
      Optional<byte[]> value = records.bytes(key);
      found = found.plus(Digest.of(key, value.orElseThrow(SetAsideMany::changed)));
      moves.add(Replacement.removal(key, value));
    }
    if (!found.equals(replaces)) {
      throw changed();
    }
    return moves;
  }

  private static Refusal changed() {
    return new Refusal(
        Refusal.Cause.CONFLICT,
        "nothing was changed: the records are not those that were counted; count them again with --dry_run");
  }

  @Override
  public Integer perform(Draft edit) throws Refusal {
    for (Replacement move : plan(edit.records())) {
      move.store(edit);
    }
    edit.decisions(
        "records set aside",
        Verbatim.typeOf(keys.get(0)),
        named(),
        keys.size() + " in all, with the digest " + replaces);
    return keys.size();
  }

  /** As many ids as one entry holds. */
  private List<String> named() {
    List<String> ids = new ArrayList<>();
    int length = 0;
    for (RecordKey key : keys) {
      length += key.id().length();
      if (length > Draft.MAX_SUBJECTS_LENGTH) {
        break;
      }
      ids.add(key.id());
    }
    return ids;
  }
}
