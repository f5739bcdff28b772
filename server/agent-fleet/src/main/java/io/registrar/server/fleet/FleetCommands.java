package io.registrar.server.fleet;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.tools.login.MasterAccess;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;

/**
 * The fleet's two commands: run the agents, and check the results.
 *
 * @param masters the masters' addresses
 * @param access the credentials and TLS settings
 * @param file the fleet's journal
 */
record FleetCommands(List<URI> masters, MasterAccess access, Path file) {
  /** Commands without credentials. */
  FleetCommands(List<URI> masters, Path file) throws IOException {
    this(masters, MasterAccess.open(masters, MasterAccess.Files.NONE, Map.of()), file);
  }

  /**
   * Runs a fleet until its plan is complete.
   *
   * @param seed the seed for generating agents
   * @param progress receives a progress line every second
   * @throws TimeoutException if the master was unavailable for longer than the plan allows
   */
  FleetCounters work(long seed, FleetPlan plan, PrintStream progress)
      throws IOException, InterruptedException, TimeoutException {
    ExecutorService executor =
        Executors.newFixedThreadPool(plan.concurrency(), Daemons.named("fleet-asker"));
    ExpectedStates expectedStates = new ExpectedStates();
    try (FleetJournal journal = FleetJournal.append(file, seed, expectedStates);
        AgentClient client = new AgentClient(masters, access, new Population(seed), executor)) {
      Churn churn = new Churn(seed, plan.agents(), plan.churn());
      Fleet fleet = new Fleet(plan, client, journal, expectedStates, churn);
      new RestartWatcher(fleet, client, plan, progress).untilDone();
      return fleet.counters();
    } finally {
      executor.shutdown();
    }
  }

  /** Compares the master's records with the journal; the fleet may be running meanwhile. */
  Findings check() throws IOException, InterruptedException {
    try (FileChannel journal = FileChannel.open(file)) {
      JournalReader journalReader = JournalReader.of(journal);
      Population population = new Population(journalReader.seed());
      byte[] registry;
      try (AgentClient client = new AgentClient(masters, access, population, Runnable::run)) {
        registry = client.registry();
      }
      ExpectedStates expectedStates = new ExpectedStates();
      journalReader.replay(expectedStates);
      JournalReader.of(journal).replaySince(journalReader, expectedStates);
      return FleetCheck.of(registry, population, expectedStates);
    }
  }
}
