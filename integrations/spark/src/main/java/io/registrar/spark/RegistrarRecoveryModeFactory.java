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
 *
 * <p>A wrong setting, or a storage that needs repair, ends the process with status 1. Spark would
 * only log an exception, and leave a master running that can never lead.
 */
public final class RegistrarRecoveryModeFactory extends StandaloneRecoveryModeFactory {
  private final SparkElection election;
  private final SparkPersistence persistence;

  /** Called by Spark. Reads the settings, and opens nothing. */
  public RegistrarRecoveryModeFactory(SparkConf conf, Serializer serializer) {
    super(conf, serializer);
    try {
      SparkSettings settings = SparkSettings.read(conf);
      election = new SparkElection(settings, RegistrarRecoveryModeFactory::exit);
      persistence = new SparkPersistence(election, serializer, settings);
    } catch (IllegalArgumentException e) {
      throw cannotStart(e);
    }
  }

  @Override
  public PersistenceEngine createPersistenceEngine() {
    return persistence;
  }

  @Override
  public LeaderElectionAgent createLeaderElectionAgent(LeaderElectable master) {
    try {
      LeaderElectionAgent agent = election.start(master);
      // Spark does not stop its agent on SIGTERM, nor when it exits after a revocation.
      Runtime.getRuntime().addShutdownHook(new Thread(agent::stop, "registrar-shutdown"));
      return agent;
    } catch (IOException | IllegalArgumentException e) {
      throw cannotStart(e);
    }
  }

  private static IllegalStateException cannotStart(Exception cause) {
    exit("check spark.registrar.* in Spark's configuration: " + cause.getMessage());
    return new IllegalStateException(cause);
  }

  private static void exit(String why) {
    LoggerFactory.getLogger(RegistrarRecoveryModeFactory.class).error("the master stops: {}", why);
    System.exit(1);
  }
}
