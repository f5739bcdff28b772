package io.registrar.server.fleet;

import io.registrar.server.fleet.AgentClient.Answer;
import io.registrar.server.fleet.AgentStatus.Presence;

/**
 * The responses that a correct master may give to a request.
 *
 * @param certain whether the status before the request was certain
 * @param before that status, or one of those possible
 * @param target the requested status
 */
record Expectation(boolean certain, AgentStatus before, AgentStatus target) {
  /** What an answer means. */
  enum Verdict {
    /** It is done, and durable. */
    DONE,
    /** It certainly had no effect. */
    NO_EFFECT,
    /** It may have had an effect. */
    UNKNOWN,
    /** The response contradicts what the master acknowledged earlier. */
    VIOLATION
  }

  Verdict judge(Answer answer) {
    if (answer instanceof Answer.NeverSent) {
      return Verdict.NO_EFFECT;
    }
    if (answer instanceof Answer.Status status) {
      return switch (status.code()) {
        case 307, 503 -> Verdict.NO_EFFECT;
        case 500 -> Verdict.UNKNOWN;
        default -> isPossible(status.code()) ? Verdict.DONE : Verdict.VIOLATION;
      };
    }
    return Verdict.UNKNOWN;
  }

  /** A retry may find that its change is already applied; a first attempt must not. */
  private boolean isPossible(int code) {
    boolean wasThere = before.presence() != Presence.ABSENT;
    return switch (target.presence()) {
      case REGISTERED -> certain ? code == (wasThere ? 200 : 201) : code == 200 || code == 201;
      case UNREACHABLE -> code == 200 || (code == 409 && !certain);
      case ABSENT -> code == 200 || (code == 404 && !certain);
    };
  }
}
