package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.leader.EntryProposal;
import io.registrar.log.internal.consensus.leader.EpochProposal;
import io.registrar.log.internal.consensus.leader.MembershipProposal;
import io.registrar.log.internal.consensus.leader.PendingProposal;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import java.util.Optional;

/** Routes each input to the role that handles it. */
final class InputDispatcher {
  private final ReplicaRoles roles;
  private final ReplicaContext context;

  InputDispatcher(ReplicaRoles roles) {
    this.roles = roles;
    this.context = roles.context;
  }

  void dispatch(Input input) {
    if (input instanceof Input.Tick) {
      context.tick();
      roles.census.tick();
      if (context.journal.isBatchEmpty()) {
        context.log.writeChosen();
      }
    } else if (input instanceof Input.Received it) {
      roles.validator.receive(it.from(), it.frame());
    } else if (input instanceof Input.Ended it) {
      roles.acceptor.lease().ended(it.member());
    } else if (input instanceof Input.Loaded it) {
      roles.catchUpSender.onLoaded(it);
    } else if (input instanceof Input.Damaged) {
      context.requestReset(ReplicaEvent.ResetRequired.Cause.DAMAGED);
    } else {
      dispatchRequest(input);
    }
  }

  /** Dispatches an application request; ignores other inputs. */
  void dispatchRequest(Input input) {
    if (input instanceof Input.Acquire it) {
      enqueue(it.request(), new EpochProposal(it), it.owner().size(), Content.MAX_OWNER_BYTES);
    } else if (input instanceof Input.Propose it) {

      int limit = context.config.bounds().entryBytes();
      enqueue(it.request(), new EntryProposal(it), it.content().encodedSize(), limit);
    } else if (input instanceof Input.Reconfigure it) {
      roles.proposals.add(
          new MembershipProposal(
              Optional.of(it.request()), step(it.change()), roles.coordinator::isNew));
    } else if (input instanceof Input.Confirm it) {
      roles.proposals.add(it);
    } else if (input instanceof Input.Read it) {
      roles.reads.read(it.request());
    } else if (input instanceof Input.Campaign it) {
      roles.proposals.campaign(it.request());
    } else if (input instanceof Input.Resign) {
      roles.coordinator.resign();
    } else if (input instanceof Input.Withdraw it) {
      roles.proposals.withdraw(it.request());
      roles.reads.withdraw(it.request());
    }
  }

  private void enqueue(RequestId request, PendingProposal proposal, int size, int limit) {
    if (size <= limit) {
      roles.proposals.add(proposal);
    } else {
      context.refuse(request, RequestResult.Reason.TOO_LARGE);
    }
  }

  /** A removal that leaves no live quorum could not be undone. */
  private boolean hasLiveQuorum(Membership next) {
    return roles.coordinator.leading().filter(leading -> leading.hasLiveQuorum(next)).isPresent();
  }

  private MembershipProposal.Step step(Input.Change change) {
    if (change instanceof Input.Change.Add add) {
      return (current, position) ->
          roles.coordinator.isSettled()
              ? roles.replacement.add(add.member(), current, position)
              : Optional.empty();
    }
    MemberId removed = ((Input.Change.Remove) change).member();
    return (current, position) ->
        roles.coordinator.isSettled()
                && current.voters().size() > 1
                && current.at(removed).isPresent()
            ? Optional.of(current.without(removed, position)).filter(this::hasLiveQuorum)
            : Optional.empty();
  }
}
