package io.registrar.log.internal.consensus.message;

import io.registrar.log.internal.consensus.message.Message.Abstained;
import io.registrar.log.internal.consensus.message.Message.Accept;
import io.registrar.log.internal.consensus.message.Message.Accepted;
import io.registrar.log.internal.consensus.message.Message.AskEnd;
import io.registrar.log.internal.consensus.message.Message.AskPromise;
import io.registrar.log.internal.consensus.message.Message.Begin;
import io.registrar.log.internal.consensus.message.Message.EndIs;
import io.registrar.log.internal.consensus.message.Message.Entries;
import io.registrar.log.internal.consensus.message.Message.Fetch;
import io.registrar.log.internal.consensus.message.Message.Following;
import io.registrar.log.internal.consensus.message.Message.Found;
import io.registrar.log.internal.consensus.message.Message.Heartbeat;
import io.registrar.log.internal.consensus.message.Message.Holding;
import io.registrar.log.internal.consensus.message.Message.NotAdmitted;
import io.registrar.log.internal.consensus.message.Message.PreVote;
import io.registrar.log.internal.consensus.message.Message.PreVoteGranted;
import io.registrar.log.internal.consensus.message.Message.Prepare;
import io.registrar.log.internal.consensus.message.Message.Promise;
import io.registrar.log.internal.consensus.message.Message.PromiseIs;
import io.registrar.log.internal.consensus.message.Message.Rejected;
import io.registrar.log.internal.consensus.message.Message.Resigned;
import io.registrar.log.internal.consensus.message.Message.RollbackNotice;
import io.registrar.log.internal.consensus.message.Message.SnapshotOffer;
import io.registrar.log.internal.consensus.message.Message.Status;

/** A visitor with one method per message type. */
public interface MessageHandler {
  void onPrepare(Prepare message, Envelope envelope);

  void onPromise(Promise message, Envelope envelope);

  void onAccept(Accept message, Envelope envelope);

  void onAccepted(Accepted message, Envelope envelope);

  void onRejected(Rejected message, Envelope envelope);

  void onAbstained(Abstained message, Envelope envelope);

  void onHeartbeat(Heartbeat message, Envelope envelope);

  void onFollowing(Following message, Envelope envelope);

  void onPreVote(PreVote message, Envelope envelope);

  void onPreVoteGranted(PreVoteGranted message, Envelope envelope);

  void onResigned(Resigned message, Envelope envelope);

  void onFetch(Fetch message, Envelope envelope);

  void onEntries(Entries message, Envelope envelope);

  void onSnapshotOffer(SnapshotOffer message, Envelope envelope);

  void onAskEnd(AskEnd message, Envelope envelope);

  void onEndIs(EndIs message, Envelope envelope);

  void onFound(Found message, Envelope envelope);

  void onHolding(Holding message, Envelope envelope);

  void onBegin(Begin message, Envelope envelope);

  void onStatus(Status message, Envelope envelope);

  void onAskPromise(AskPromise message, Envelope envelope);

  void onPromiseIs(PromiseIs message, Envelope envelope);

  void onRollbackNotice(RollbackNotice message, Envelope envelope);

  void onNotAdmitted(NotAdmitted message, Envelope envelope);
}
