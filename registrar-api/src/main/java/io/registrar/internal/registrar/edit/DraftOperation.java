package io.registrar.internal.registrar.edit;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.internal.base.message.Causes;
import java.util.Map;
import org.slf4j.MDC;

/**
 * An operation as the writer runs it. Ours use more of the draft than an embedder's can.
 *
 * @param <R> the type of the result
 */
@FunctionalInterface
public interface DraftOperation<R> extends Operation<R> {
  R perform(Draft edit) throws Refusal;

  @Override
  default R perform(RegistryEdit edit) throws Refusal {
    return perform((Draft) edit);
  }

  static <R> DraftOperation<R> of(Operation<R> operation) {
    return draft -> {
      try {
        return operation.perform(draft);
      } catch (RegisteredTypes.ReplacedTypeException e) {
        throw new Refusal(Refusal.Cause.INVALID, Causes.message(e));
      }
    };
  }

  /** As {@link #of}; an embedder's operation then logs with the calling thread's context. */
  static <R> DraftOperation<R> ofThisThread(Operation<R> operation) {
    if (operation instanceof DraftOperation<R> ours) {
      return ours;
    }
    DraftOperation<R> plain = of(operation);
    Map<String, String> callers = MDC.getCopyOfContextMap();
    if (callers == null || callers.isEmpty()) {
      return plain;
    }
    return draft -> {
      Map<String, String> writers = MDC.getCopyOfContextMap();
      MDC.setContextMap(callers);
      try {
        return plain.perform(draft);
      } finally {
        MDC.setContextMap(writers == null ? Map.of() : writers);
      }
    };
  }
}
