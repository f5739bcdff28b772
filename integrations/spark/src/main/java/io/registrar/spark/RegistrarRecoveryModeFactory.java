package io.registrar.spark;

import java.io.IOException;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.master.LeaderElectable;
import org.apache.spark.deploy.master.LeaderElectionAgent;
import org.apache.spark.deploy.master.PersistenceEngine;
import org.apache.spark.deploy.master.StandaloneRecoveryModeFactory;
import org.apache.spark.serializer.Serializer;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] Elects Spark's standalone master and keeps its state in a registry. Name this
 * class in {@code spark.deploy.recoveryMode.factory}; {@code docs/spark.md} lists the settings.
 */
public final class RegistrarRecoveryModeFactory extends StandaloneRecoveryModeFactory {
  private final SparkElection election;
  private final Serializer serializer;

  /** Called by Spark. A wrong setting ends the process with status 1. */
  public RegistrarRecoveryModeFactory(SparkConf conf, Serializer serializer) {
    super(conf, serializer);
    this.serializer = serializer;
    try {
      election = new SparkElection(SparkSettings.read(conf), RegistrarRecoveryModeFactory::exit);
    } catch (IOException | IllegalArgumentException e) {
      throw exit("check spark.registrar.* in Spark's configuration: " + e);
    } catch (RuntimeException | Error e) {
      throw cannotStart(e);
    }
  }

  @Override
  public PersistenceEngine createPersistenceEngine() {
    return new SparkPersistence(election, serializer);
  }

  @Override
  public LeaderElectionAgent createLeaderElectionAgent(LeaderElectable master) {
    // Spark does not stop its agent on SIGTERM, nor when it exits after a revocation.
    Runtime.getRuntime().addShutdownHook(new Thread(election::stop, "registrar-shutdown"));
    try {
      election.start(master);
    } catch (RuntimeException | Error e) {
      throw cannotStart(e);
    }
    return election;
  }

  private static IllegalStateException cannotStart(Throwable cause) {
    LoggerFactory.getLogger(RegistrarRecoveryModeFactory.class).error("cannot start", cause);
    return exit(
        "it cannot join the election; see the versions of Spark in docs/spark.md: " + cause);
  }

  /** Spark would only log an exception, and leave a master running that can never lead. */
  private static IllegalStateException exit(String why) {
    LoggerFactory.getLogger(RegistrarRecoveryModeFactory.class).error("the master stops: {}", why);
    System.exit(1);
    return new IllegalStateException(why);
  }
}
