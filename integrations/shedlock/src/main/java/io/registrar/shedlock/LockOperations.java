package io.registrar.shedlock;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** All changes to the records of locks. Each answers whether it did what was asked. */
final class LockOperations {
  private final LockCountdown countdown;

  LockOperations(LockCountdown countdown) {
    this.countdown = countdown;
  }

  /** The grant is new, so a success always commits, and a deposed leader meets the fence. */
  Operation<Boolean> take(String id, String grant, long end) {
    return edit -> {
      if (edit.get(StoredLock.TYPE, id).filter(this::isHeld).isPresent()) {
        return false;
      }
      put(edit, id, grant, end);
      return true;
    };
  }

  /** Changes the grant, because other instances count the earlier one down to its earlier end. */
  Operation<Boolean> extend(String id, String earlier, String grant, long end) {
    return edit -> {
      Optional<StoredLock> stored = edit.get(StoredLock.TYPE, id);
      if (stored.filter(it -> it.grant().equals(earlier) && isHeld(it)).isEmpty()) {
        return false;
      }
      put(edit, id, grant, end);
      return true;
    };
  }

  /**
   * Stores what is left of these locks, and removes those that are over. It goes by the grant that
   * each has now, so it is safe whoever asks for it, and however late.
   */
  Operation<Boolean> settle(List<String> ids) {
    return edit -> {
      for (String id : ids) {
        Optional<StoredLock> stored = edit.get(StoredLock.TYPE, id);
        long left = stored.map(countdown::millisLeft).orElse(0L);
        if (left > 0) {
          StoredLock rest = stored.orElseThrow().withLeft(left);
          Instant end = countdown.wall.instant().plusMillis(left);
          edit.put(
              StoredLock.TYPE, countdown.isReleased(rest.grant()) ? rest.restingUntil(end) : rest);
        } else if (stored.isPresent()) {
          edit.remove(StoredLock.TYPE, id);
        }
      }
      return true;
    };
  }

  boolean isHeld(StoredLock lock) {
    return countdown.millisLeft(lock) > 0;
  }

  private void put(RegistryEdit edit, String id, String grant, long end) throws Refusal {
    long left = countdown.millisUntil(countdown.endsBy(grant, end));
    edit.put(StoredLock.TYPE, new StoredLock(id, grant, left));
  }
}
