package io.registrar.campaign.check;

import java.util.Optional;

/**
 * One sending of a write, and its answer.
 *
 * @param master the run of the elector that was asked
 * @param began with {@code ended}, in microseconds since the campaign's start
 */
public record Call(Write write, String master, long began, long ended, Answer answer) {
  /** The result, if the client was told that the write has taken effect. */
  Optional<Answer.Applied> acknowledged() {
    if (answer instanceof Answer.Repeated repeated) {
      return Optional.of(repeated.first());
    }
    return answer instanceof Answer.Applied applied ? Optional.of(applied) : Optional.empty();
  }
}
