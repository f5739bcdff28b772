package io.registrar.admin.internal.access;

import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Makes all access decisions. Requests that lack an unenforced permission are allowed and counted,
 * so that operators can see what enforcement would reject. Thread-safe.
 */
public final class Authorizer {
  private final AccessRules rules;
  private final LongAdder refused = new LongAdder();
  private final LongAdder tolerated = new LongAdder();
  private final LongAdder withoutTls = new LongAdder();

  public Authorizer(AccessRules rules) {
    this.rules = rules;
  }

  /** Where a request comes from. */
  public enum From {
    /** A local process, connected without a proxy. */
    THIS_MACHINE,
    /** Anywhere else. */
    ELSEWHERE
  }

  /** An access decision. */
  public sealed interface Decision {
    /** The request is allowed; includes the identity, if authenticated. */
    record Allowed(Optional<Identity> as) implements Decision {}

    /** The credentials are missing or invalid. */
    record Unknown(String why) implements Decision {}

    /** The caller lacks the permission. */
    record Forbidden(String why) implements Decision {}

    /** The caller may retry after this many seconds. */
    record Later(int seconds) implements Decision {}
  }

  /**
   * Decides whether to allow a request.
   *
   * @param agent supplies the id of the agent concerned, or an empty string
   * @param from supplies the request's origin
   */
  public Decision decide(
      Permission permission,
      Authentication authentication,
      Supplier<String> agent,
      Supplier<From> from) {
    Optional<Identity> who =
        authentication instanceof Authentication.Known known
            ? Optional.of(known.who())
            : Optional.empty();
    if (permission == Permission.NONE
        || who.filter(one -> permission.isGrantedTo(one, agent)).isPresent()) {
      return new Decision.Allowed(who);
    }
    boolean enforced =
        rules.enforced().contains(permission)
            || permission == Permission.ADMINISTER
                && rules.administration() == AccessRules.Administration.LOCAL
                && from.get() == From.ELSEWHERE;
    if (!enforced) {
      tolerated.increment();
      return new Decision.Allowed(who);
    }
    refused.increment();
    return refusal(permission, authentication);
  }

  /** Whether the caller would be allowed from any machine; used to show the available actions. */
  public boolean wouldAllow(Permission permission, Optional<Identity> who) {
    return !rules.enforced().contains(permission)
        || who.filter(one -> permission.isGrantedTo(one, () -> "")).isPresent();
  }

  private Decision refusal(Permission permission, Authentication authentication) {
    if (authentication instanceof Authentication.TooManyTries many) {
      return new Decision.Later(many.seconds());
    }
    if (authentication instanceof Authentication.Known known) {
      return new Decision.Forbidden(
          "'" + known.who().name() + "' may not do this: it requires " + permission.requiredRole());
    }
    if (!rules.enforced().contains(permission)) {
      return new Decision.Forbidden(
          "from another machine this requires an administrator login"
              + " ("
              + rules.spelling().of("local_administration")
              + "=true); ask on the leader's own machine");
    }
    return new Decision.Unknown(
        authentication instanceof Authentication.Wrong wrong
            ? wrong.why()
            : "log in; this requires " + permission.requiredRole());
  }

  /** Counts a request rejected for its origin, before authentication. */
  public void countRefusedOrigin() {
    refused.increment();
  }

  /** Counts a request without TLS. */
  public void cameWithoutTls() {
    withoutTls.increment();
  }

  /** The number of requests without TLS. */
  public long withoutTls() {
    return withoutTls.sum();
  }

  /** How many requests were refused. */
  public long refused() {
    return refused.sum();
  }

  /** The number of allowed requests that would be refused if authentication were enforced. */
  public long tolerated() {
    return tolerated.sum();
  }
}
