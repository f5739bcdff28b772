package io.registrar.log.internal.runtime.monitor;

import static java.util.stream.Collectors.joining;

import io.registrar.log.internal.transport.PeerState;
import io.registrar.log.internal.transport.socket.TlsMismatchException;
import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Warns of the members that differ from this one in whether they use TLS. The warning comes at
 * once, because such a member has answered, and waiting cannot help. One thread checks, and any may
 * read.
 */
final class TlsMismatches {
  private final MemberId self;
  private final BooleanSupplier usesTls;
  private final UnaryOperator<String> spelling;
  private volatile Optional<String> warning = Optional.empty();

  TlsMismatches(MemberId self, BooleanSupplier usesTls, UnaryOperator<String> spelling) {
    this.self = self;
    this.usesTls = usesTls;
    this.spelling = spelling;
  }

  void check(Map<MemberId, PeerState> members) {
    List<MemberId> differing =
        members.entrySet().stream()
            .filter(member -> differs(member.getValue()))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    warning = differing.isEmpty() ? Optional.empty() : Optional.of(describe(differing));
  }

  Optional<String> warning() {
    return warning;
  }

  /** The failure of the last dial is outdated once the member has connected by itself. */
  private static boolean differs(PeerState member) {
    return member.reach() == PeerState.Reach.NONE
        && member.failure().filter(TlsMismatchException::isNamedIn).isPresent();
  }

  private String describe(List<MemberId> others) {
    return "member "
        + self.value()
        + (usesTls.getAsBoolean() ? " uses TLS" : " does not use TLS")
        + " for the log, unlike "
        + others.stream().map(id -> "member " + id.value()).collect(joining(" and "))
        + ", so they cannot connect: "
        + TlsMismatchException.remedy(spelling);
  }
}
