package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.spi.DurationText;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One call of {@link LeaderElector#awaitLead}. */
final class AwaitedLead {
  private AwaitedLead() {}

  static Registrar within(Duration timeout, ElectorLoop loop, ElectorState state)
      throws UnavailableException, InterruptedException {
    CompletableFuture<Optional<Registrar>> leads = loop.ended().thenApply(end -> Optional.empty());
    Runnable unfollow =
        state.follow(
            () -> {
              Optional<Registrar> now = loop.registrar();
              if (now.isPresent() || state.copy().unreadable().isPresent()) {
                leads.complete(now);
              }
            });
    try {
      return leads
          .get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS)
          .orElseThrow(() -> cannotLead(loop));
    } catch (ExecutionException | TimeoutException e) {
      LeaderHealth now = loop.health();
      String why = now.isInOrder() ? "it stands by, as when another leads" : now.explanation();
      throw new UnavailableException(
          "this master does not lead after " + DurationText.format(timeout) + ": " + why, e);
    } finally {
      unfollow.run();
      leads.cancel(false);
    }
  }

  private static UnavailableException cannotLead(ElectorLoop loop) {
    Optional<LeaderEnd> end = Optional.ofNullable(loop.ended().getNow(null));
    return new UnavailableException(
        "this master cannot lead: " + loop.health().explanation(),
        end.flatMap(LeaderEnd::cause).orElse(null));
  }
}
