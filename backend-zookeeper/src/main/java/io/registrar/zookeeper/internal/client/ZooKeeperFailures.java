package io.registrar.zookeeper.internal.client;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;

/** Maps ZooKeeper failures to storage exceptions with consistent messages. */
public final class ZooKeeperFailures {
  private final EnsembleClient ensemble;

  public ZooKeeperFailures(EnsembleClient ensemble) {
    this.ensemble = ensemble;
  }

  /** An operation that the ensemble refused for another reason than the head. */
  public StorageException refused(String what, String path, Code code) {
    return switch (code) {
      case NOAUTH, AUTHFAILED, INVALIDACL ->
          new IncompatibleException(
                  what
                      + ": no permission for the ZooKeeper node "
                      + path
                      + " as "
                      + ensemble.connection().identity()
                      + ": check the credentials, and who owns the node",
                  KeeperException.create(code))
              .asTurnedAway();
      case NONODE ->
          new DamagedException(
              DamageAdvice.restart(what + ": the ZooKeeper node " + path + " is missing"));
      case NODEEXISTS ->
          new DamagedException(
              DamageAdvice.restart(
                  what + ": the ZooKeeper node " + path + " exists, and no registrar created it"));
      case NOTEMPTY ->
          new DamagedException(
              what
                  + ": the ZooKeeper node "
                  + path
                  + " has children; delete those, and restart this master");
      case UNIMPLEMENTED ->
          new IncompatibleException(
              what + ": the ZooKeeper servers do not support this request; use 3.6 or newer");
      case BADARGUMENTS ->
          new UnavailableException(
              what
                  + ": ZooKeeper answered BADARGUMENTS for "
                  + path
                  + ": check that zookeeper.multiRead.maxOps on the servers is at least "
                  + EnsembleClient.MAX_READS
                  + ", and zookeeper.multiRead.maxResponseBytes at least its default");
      case EPHEMERALONLOCALSESSION ->
          new IncompatibleException(
              what
                  + ": the ZooKeeper servers have localSessionsEnabled=true, and create no"
                  + " ephemeral node for such a session, which an election needs: set"
                  + " localSessionsUpgradingEnabled=true on every server, or"
                  + " localSessionsEnabled=false, and restart them");
      case SESSIONCLOSEDREQUIRESASLAUTH ->
          new IncompatibleException(
                  what
                      + ": the ZooKeeper servers require SASL authentication: pass a file with the"
                      + " SASL settings as "
                      + ensemble.connection().spelling().of("zk_client_config"),
                  KeeperException.create(code))
              .asTurnedAway();
      default -> new UnavailableException(what + ": ZooKeeper answered " + code + " for " + path);
    };
  }

  /** A request that changes nothing and got no answer in time. */
  public UnavailableException unanswered(String what, Deadline deadline, NoAnswerException why) {
    return new UnavailableException(
        what + " failed within " + deadline + " against " + ensemble + ": " + why.getMessage(),
        why);
  }
}
