package io.registrar.example.fleet;

import io.registrar.login.MasterAccess;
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
 * What a fleet can be told to do: to work, and to check what came of it.
 *
 * @param masters where masters are, one of which leads
 * @param access how to get in
 * @param file the fleet's journal
 */
record FleetCommands(List<URI> masters, MasterAccess access, Path file) {
  /** One that does not log in. */
  FleetCommands(List<URI> masters, Path file) throws IOException {
    this(masters, MasterAccess.open(masters, MasterAccess.Files.NONE, Map.of()), file);
  }

  /**
   * Lets a fleet work until its plan is done.
   *
   * @param seed who the agents are
   * @param progress told once a second how it goes
   * @throws TimeoutException if the master was away for longer than the plan is patient
   */
  FleetCounters work(long seed, FleetPlan plan, PrintStream progress)
      throws IOException, InterruptedException, TimeoutException {
    ExecutorService askers =
        Executors.newFixedThreadPool(plan.concurrency(), FleetCommands::daemon);
    ExpectedStates expectedStates = new ExpectedStates();
    try (FleetJournal journal = FleetJournal.append(file, seed, expectedStates);
        AgentClient client = new AgentClient(masters, access, new Population(seed), askers)) {
      Churn churn = new Churn(seed, plan.agents(), plan.churn());
      Fleet fleet = new Fleet(plan, client, journal, expectedStates, churn);
      new RestartWatcher(fleet, client, plan, progress).untilDone();
      return fleet.tally();
    } finally {
      askers.shutdown();
    }
  }

  /** Compares the master's records with the journal; the fleet may be at work meanwhile. */
  Findings check() throws IOException, InterruptedException {
    try (FileChannel journal = FileChannel.open(file)) {
      JournalReader journalReader = JournalReader.of(journal);
      Population population = new Population(journalReader.seed());
      byte[] registry;
      try (AgentClient client = new AgentClient(masters, access, population, Runnable::run)) {
        registry = client.registry();
      }
      ExpectedStates expectedStates = new ExpectedStates();
      journalReader.tell(expectedStates);
      JournalReader.of(journal).tellSince(journalReader, expectedStates);
      return FleetCheck.of(registry, population, expectedStates);
    }
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "fleet-asker");
    thread.setDaemon(true);
    return thread;
  }
}
