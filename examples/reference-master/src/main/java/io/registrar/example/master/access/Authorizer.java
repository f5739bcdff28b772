package io.registrar.example.master.access;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Decides who is let in for what: the one place that does. What a master does not yet insist on is
 * let in and counted, so that an operator sees whom the flags would lock out. Thread-safe.
 */
@Singleton
public final class Authorizer {
  private final AccessRules rules;
  private final LongAdder refused = new LongAdder();
  private final LongAdder tolerated = new LongAdder();
  private final LongAdder withoutTls = new LongAdder();

  @Inject
  Authorizer(AccessRules rules) {
    this.rules = rules;
  }

  /** Where a request comes from. */
  public enum From {
    /** A program on this machine, at the loopback address, and through no proxy. */
    THIS_MACHINE,
    /** Anywhere else. */
    ELSEWHERE
  }

  /** What is decided. */
  public sealed interface Decision {
    /** It may go on; as whom, if that is known. */
    record LetIn(Optional<Identity> as) implements Decision {}

    /** It is not known who asks, or not for sure. */
    record Unknown(String why) implements Decision {}

    /** It is known who asks, and that is not enough. */
    record Forbidden(String why) implements Decision {}

    /** It may ask again after so many seconds. */
    record Later(int seconds) implements Decision {}
  }

  /**
   * Decides.
   *
   * @param agent tells whom the request is about, if it is about an agent; or empty
   * @param from tells where the request comes from
   */
  public Decision decide(
      Permission permission, Authentication shown, Supplier<String> agent, Supplier<From> from) {
    Optional<Identity> who =
        shown instanceof Authentication.Known known ? Optional.of(known.who()) : Optional.empty();
    if (permission == Permission.NONE
        || who.filter(one -> permission.isOf(one, agent)).isPresent()) {
      return new Decision.LetIn(who);
    }
    boolean closed =
        rules.insisted().contains(permission)
            || permission == Permission.ADMINISTER
                && rules.administration() == AccessRules.Administration.LOCAL
                && from.get() == From.ELSEWHERE;
    if (!closed) {
      tolerated.increment();
      return new Decision.LetIn(who);
    }
    refused.increment();
    return refusal(permission, shown);
  }

  /** Whether somebody would be let in from any machine, to show what there is to do. */
  public boolean wouldLetIn(Permission permission, Optional<Identity> who) {
    return !rules.insisted().contains(permission)
        || who.filter(one -> permission.isOf(one, () -> "")).isPresent();
  }

  private Decision refusal(Permission permission, Authentication shown) {
    if (shown instanceof Authentication.TooManyTries many) {
      return new Decision.Later(many.seconds());
    }
    if (shown instanceof Authentication.Known known) {
      return new Decision.Forbidden(
          "'" + known.who().name() + "' may not do this: it takes " + permission.holders());
    }
    if (!rules.insisted().contains(permission)) {
      return new Decision.Forbidden(
          "from another machine this takes an administrator who logs in"
              + " (--local_administration=true); ask on the leader's own machine");
    }
    return new Decision.Unknown(
        shown instanceof Authentication.Wrong wrong
            ? wrong.why()
            : "log in; this takes " + permission.holders());
  }

  /** A request was refused for where it comes from, before it was asked who sends it. */
  public void turnedAway() {
    refused.increment();
  }

  /** A request has come without TLS. */
  public void cameWithoutTls() {
    withoutTls.increment();
  }

  /** How many requests have come without TLS. */
  public long withoutTls() {
    return withoutTls.sum();
  }

  /** How many requests were refused. */
  public long refused() {
    return refused.sum();
  }

  /** How many requests were let in that would be refused if the master insisted on logging in. */
  public long tolerated() {
    return tolerated.sum();
  }
}
