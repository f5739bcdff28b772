package io.registrar.internal.elector.follow;

import io.registrar.internal.base.message.Causes;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Lets callers share a question, but only one that is asked after their call began. One is asked at
 * a time, on the thread of a caller, so a caller who is alone pays for no other thread.
 * Thread-safe.
 *
 * @param <T> the answer
 */
final class CoalescedCall<T> {
  private final Asker<T> asker;
  private @Nullable CompletableFuture<?> inFlight;

  // For those who came while another was in flight. Empty if its asker got no answer.
  private @Nullable CompletableFuture<Optional<T>> next;

  @FunctionalInterface
  interface Asker<T> {
    /** Ends by the deadline. */
    T ask(Deadline deadline) throws StorageException, InterruptedException;
  }

  CoalescedCall(Asker<T> asker) {
    this.asker = asker;
  }

  /** An asker's failure is its own, since it may have had less time: the others ask again. */
  T answer(Deadline deadline) throws StorageException, InterruptedException {
    while (true) {
      CompletableFuture<Optional<T>> question;
      CompletableFuture<?> before;
      boolean asks;
      synchronized (this) {
        asks = next == null;
        question = next == null ? new CompletableFuture<>() : next;
        next = question;
        before = inFlight;
      }
      Optional<T> answer =
          asks ? Optional.of(ask(question, before, deadline)) : await(question, deadline);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
  }

  private T ask(
      CompletableFuture<Optional<T>> question,
      @Nullable CompletableFuture<?> before,
      Deadline deadline)
      throws StorageException, InterruptedException {
    boolean sent = false;
    try {
      if (before != null) {
        await(before, deadline);
      }
      synchronized (this) {
        next = null; // whoever comes from now on is too late for this one
        inFlight = question;
        sent = true;
      }
      T answer = asker.ask(deadline);
      question.complete(Optional.of(answer));
      return answer;
    } finally {
      if (!sent) {
        synchronized (this) {
          next = null;
        }
      }
      question.complete(Optional.empty());
    }
  }

  /** Throws what the future has failed with as the cause. */
  static <V> V await(Future<V> answer, Deadline deadline)
      throws UnavailableException, InterruptedException {
    try {
      return answer.get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new UnavailableException("the storage has not answered in time", e);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new UnavailableException(Causes.message(cause), cause);
    }
  }
}
