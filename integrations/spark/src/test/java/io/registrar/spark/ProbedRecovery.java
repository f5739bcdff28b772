package io.registrar.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Locale;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.master.LeaderElectable;
import org.apache.spark.deploy.master.LeaderElectionAgent;
import org.apache.spark.deploy.master.PersistenceEngine;
import org.apache.spark.deploy.master.StandaloneRecoveryModeFactory;
import org.apache.spark.deploy.master.ZooKeeperRecoveryModeFactory;
import org.apache.spark.rpc.RpcEndpoint;
import org.apache.spark.serializer.Serializer;

/** Our recovery mode or Spark's on ZooKeeper, in a master that also writes when its input says. */
public final class ProbedRecovery extends StandaloneRecoveryModeFactory {
  private static final int WRITES = 200;
  private static final byte[] RECORD = new byte[4096];

  private final StandaloneRecoveryModeFactory real;
  private final PersistenceEngine engine;
  private volatile CompletableFuture<Void> mayExit = CompletableFuture.completedFuture(null);

  public ProbedRecovery(SparkConf conf, Serializer serializer) {
    super(conf, serializer);
    real =
        conf.contains("spark.deploy.zookeeper.url")
            ? new ZooKeeperRecoveryModeFactory(conf, serializer)
            : new RegistrarRecoveryModeFactory(conf, serializer);
    engine = real.createPersistenceEngine();
  }

  @Override
  public PersistenceEngine createPersistenceEngine() {
    return engine;
  }

  @Override
  public LeaderElectionAgent createLeaderElectionAgent(LeaderElectable master) {
    InvocationHandler holding =
        (proxy, method, arguments) ->
            method.getName().equals("revokedLeadership")
                ? mayExit.thenRun(master::revokedLeadership)
                : method.invoke(master, arguments);
    Class<?>[] types = {LeaderElectable.class, RpcEndpoint.class};
    Object held = Proxy.newProxyInstance(getClass().getClassLoader(), types, holding);
    LeaderElectionAgent agent = real.createLeaderElectionAgent((LeaderElectable) held);
    new Thread(this::obey).start();
    return agent;
  }

  private void obey() {
    System.out.println("probe started");
    for (Scanner input = new Scanner(System.in, UTF_8); input.hasNextLine(); ) {
      String command = input.nextLine();
      switch (command) {
        case "time" -> System.out.println("probe time: " + time());
        case "hold" -> {
          mayExit = new CompletableFuture<>();
          System.out.println("probe holds");
        }
        case "write" -> {
          System.out.println("probe write: " + write());
          mayExit.complete(null);
        }
        default -> throw new IllegalArgumentException(command);
      }
    }
    Runtime.getRuntime().halt(2); // the test is gone
  }

  private String write() {
    try {
      engine.persist("probe_deposed_" + ProcessHandle.current().pid(), RECORD);
      return "accepted";
    } catch (Exception e) {
      return "refused: " + e.getMessage();
    }
  }

  private String time() {
    double[] millis = new double[WRITES];
    for (int i = 0; i < WRITES; i++) {
      long begun = System.nanoTime();
      engine.persist("probe_timed", RECORD);
      millis[i] = (System.nanoTime() - begun) / 1e6;
      engine.unpersist("probe_timed");
    }
    Arrays.sort(millis);
    return String.format(
        Locale.ROOT, "median %.1f ms, p99 %.1f ms", millis[WRITES / 2], millis[WRITES * 99 / 100]);
  }
}
