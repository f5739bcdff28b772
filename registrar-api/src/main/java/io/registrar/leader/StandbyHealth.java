package io.registrar.leader;

import io.registrar.internal.Succession;
import io.registrar.internal.follow.LocalCopy;
import io.registrar.internal.witness.Unreadable;
import io.registrar.leader.internal.ElectorView;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.MembershipAdmin.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Defines when a standby is in order: it could take over now, so that the leader may be stopped.
 * Thread-safe.
 */
final class StandbyHealth {
  private final ElectorState state;
  private final List<Supplier<String>> failures;
  private volatile boolean votes;

  /**
   * @param failures why the last attempt to open, campaign or lead failed; empty if it did not
   */
  StandbyHealth(ElectorState state, List<Supplier<String>> failures) {
    this.state = state;
    this.failures = failures;
  }

  /** The first reason why it is not in order; empty if there is none. Does not block. */
  String trouble() {
    LocalCopy copy = state.copy();
    List<Supplier<String>> reasons = new ArrayList<>(List.of(copy::refusal, this::unreadable));
    reasons.addAll(failures);
    reasons.addAll(List.of(copy::trouble, this::vote, this::twin));
    return first(reasons.stream());
  }

  /** Such a standby takes the leader for an earlier process of its own, and sends nobody there. */
  private String twin() {
    Candidate self = state.self();
    return state
        .copy()
        .last()
        .flatMap(last -> last.registry().get(MasterInfo.TYPE, MasterInfo.LEADING))
        .filter(
            it ->
                !self.address().isEmpty()
                    && it.address().equals(self.address())
                    && !it.id().equals(self.id()))
        .map(
            it ->
                "the last leader has this master's address, "
                    + it.address()
                    + "; unless it was an earlier process here, give each master an address of its own")
        .orElse("");
  }

  /** Why its copy does not advance; empty if it does. Does not block. */
  String staleness() {
    LocalCopy copy = state.copy();
    return first(Stream.of(copy::refusal, this::unreadable, copy::trouble));
  }

  private static String first(Stream<Supplier<String>> reasons) {
    return reasons.map(Supplier::get).filter(reason -> !reason.isEmpty()).findFirst().orElse("");
  }

  private String unreadable() {
    return state.copy().unreadable().map(Unreadable::explanation).orElse("");
  }

  private String vote() {
    boolean needed = state.storage().flatMap(OpenStorage::members).isPresent();
    return needed && !votes ? ElectorView.NO_VOTE : "";
  }

  /** Asks the storage's members, which may block briefly. */
  void checkVote() {
    state.storage().ifPresent(open -> open.members().ifPresent(all -> votes = votes(open, all)));
  }

  private boolean votes(OpenStorage open, MembershipAdmin all) {
    Optional<String> address = Optional.of(state.shown().address());
    Predicate<MemberReport> isOwn =
        open.election().orElse(null) instanceof Succession told
            ? member -> member.id() == told.member()
            : member -> member.master().equals(address);
    return all.members().stream().filter(isOwn).allMatch(Succession::votesAndKeepsUp);
  }
}
