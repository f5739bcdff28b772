package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Calls a storage through {@link SharedArrays}, and watches the shared arrays. Thread-safe. */
final class SharingView {
  /** The tests to repeat through this view; the first two meet every kind of object. */
  static final List<ThrowingConsumer<RegistryUnderTest>> TESTS =
      List.of(
          it -> ((TakeoverRules) () -> it).rule_4_1_theSnapshotIsTheStateAtTheFence(),
          it -> ((ChangeRules) () -> it).rule_9_1_eachCommitIsToldOnceAndInOrder(),
          it -> ((RecordRules) () -> it).rule_1_2_anEmptyValueIsNotAnAbsentOne(),
          it -> ((LimitRules) () -> it).rule_1_3_aValueOverTheLimitIsRefused(),
          it -> ((LimitRules) () -> it).rule_2_4_fourThousandKeysAreOneCommit(),
          it -> ((CommitRules) () -> it).rule_2_5_putsAndDeletesOfAKeyFollowEachOtherAtOnce(),
          it -> ((FencingRules) () -> it).rule_3_2_aFencedSessionCannotCommit(),
          it -> ((SnapshotRules) () -> it).rule_4_3_aSnapshotNeverChanges(),
          it -> ((LifeCycleRules) () -> it).rule_6_1_callsAfterCloseFailCleanly(),
          it -> ((ReopeningRules) () -> it).rule_6_2_aReopenedStorageIsAsItWas());

  private final Map<Object, Object> views = new IdentityHashMap<>();
  private final Map<StoredRecord, Integer> hashes = new IdentityHashMap<>();

  synchronized Object of(Class<?> type, Object real) {
    Class<?>[] types = {type};
    ClassLoader loader = type.getClassLoader();
    return views.computeIfAbsent(
        real, it -> Proxy.newProxyInstance(loader, types, (p, m, args) -> call(it, m, args)));
  }

  /** Whether anything seen so far implements an interface of {@link SharedArrays}. */
  synchronized boolean sawSharing() {
    return Arrays.stream(SharedArrays.class.getClasses())
        .anyMatch(sharing -> views.keySet().stream().anyMatch(sharing::isInstance));
  }

  synchronized void arraysMustBeUnchanged() {
    for (Map.Entry<StoredRecord, Integer> seen : hashes.entrySet()) {
      if (seen.getValue() != Arrays.hashCode(seen.getKey().value()) && sawSharing()) {
        throw new AssertionError("the storage changed the shared array of " + seen.getKey().key());
      }
    }
  }

  private Object call(Object real, Method method, Object[] arguments) throws Throwable {
    boolean next = method.getName().equals("next");
    if (method.getName().equals("commit")) {
      Batch given = watchedCopy((Batch) arguments[0]);
      return SharedArrays.commit((StorageSession) real, given, (Duration) arguments[1]);
    } else if (next && real instanceof Snapshot snapshot) {
      return SharedArrays.next(snapshot).map(this::watch);
    } else if (next) {
      ChangeEvent event = SharedArrays.next((ChangeFeed) real, (Duration) arguments[0]);
      if (event instanceof ChangeEvent.Committed committed) {
        committed.batch().puts().forEach(this::watch);
      }
      return event;
    }
    try {
      Object result = method.invoke(real, arguments);
      Class<?> type = method.getReturnType();
      return AutoCloseable.class.isAssignableFrom(type) ? of(type, result) : result;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Tests overwrite their arrays after a commit, which a caller that shares must not do. */
  private Batch watchedCopy(Batch batch) {
    Batch.Builder builder = Batch.of(batch.header());
    batch.puts().forEach(put -> builder.put(put.key(), put.value().clone()));
    batch.deletes().forEach(builder::delete);
    Batch copy = builder.build();
    copy.puts().forEach(this::watch);
    return copy;
  }

  private synchronized StoredRecord watch(StoredRecord record) {
    hashes.putIfAbsent(record, Arrays.hashCode(record.value()));
    return record;
  }
}
