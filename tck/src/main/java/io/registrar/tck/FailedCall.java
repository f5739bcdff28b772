package io.registrar.tck;

import io.registrar.spi.ClosedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.InUseException;
import io.registrar.spi.StorageException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * The call that threw an exception. Most tests open, acquire, commit and read only to set up what
 * they check. If such a call fails, its own rule is broken, and not that of the test.
 */
enum FailedCall {
  OPEN("open", "6.2", "a registry opens", "2.2 6. 7."),
  ACQUIRE("acquire", "3.1", "an acquire returns a session", "2.2 2.3 3. 4.1 5. 6.2 7. 11"),
  COMMIT("commit", "2.4", "a batch within the limits is committed", "1. 2. 5. 7. 11"),
  READ("read", "4.2", "a read returns a snapshot", "1. 2. 4. 5. 6.2 7. 11");

  /** The calls do not change the backend's exceptions, because tests examine those. */
  private static final Map<Throwable, FailedCall> THROWN =
      Collections.synchronizedMap(new WeakHashMap<>());

  final String method;
  final String rule;
  final String expects;

  /** The number prefixes of the rules whose tests make this call fail on purpose. */
  private final List<String> testedBy;

  FailedCall(String method, String rule, String expects, String testedBy) {
    this.method = method;
    this.rule = rule;
    this.expects = expects;
    this.testedBy = List.of(testedBy.split(" "));
  }

  /** Makes the call, and remembers that an exception came from it. */
  <T> T watch(RetryBudget.Call<T> call) throws StorageException {
    try {
      return call.make();
    } catch (StorageException | RuntimeException e) {
      THROWN.put(e, this);
      throw e;
    }
  }

  /** The call that threw this exception, if the test of that rule made it only as its set-up. */
  static Optional<FailedCall> inSetUp(Rule tested, Throwable failure) {
    // These report a state that an earlier call has caused, which may be the call under test.
    boolean consequence =
        Stream.of(
                FencedException.class,
                ClosedException.class,
                InUseException.class,
                IllegalStateException.class)
            .anyMatch(type -> type.isInstance(failure));
    return Optional.ofNullable(THROWN.get(failure))
        .filter(call -> !consequence && !tested.value().equals(HistoryRules.NUMBER))
        .filter(call -> call.testedBy.stream().noneMatch(tested.value()::startsWith));
  }
}
