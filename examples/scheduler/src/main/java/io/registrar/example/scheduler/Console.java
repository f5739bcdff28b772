package io.registrar.example.scheduler;

import io.registrar.Outcome;
import io.registrar.record.AgentInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Parses console commands and formats their results. */
final class Console {
  private static final AgentInfo HERE = new AgentInfo("localhost", 1, Map.of(), Map.of());
  private static final String TOKEN = "[0-9]{1,18}";
  private final Scheduler scheduler;

  Console(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Runs a command, and blocks until its change is durable. */
  String answer(String line) throws InterruptedException, ExecutionException {
    String[] words = line.strip().split("\\s+");
    if (words[0].equals("renew-all") && words.length > 1 && words.length % 2 == 1) {
      return renewAll(words);
    }
    int priority = List.of("submit", "urgent").indexOf(words[0]);
    return switch (words[0] + " " + (words.length - 1)) {
      case "worker 1" -> said(scheduler.register(words[1], HERE));
      case "next 1" -> said(scheduler.perform(new StartJob(words[1])));
      case "lease 1" -> said(scheduler.perform(new LeaseJob(words[1])));
      case "renew 2" ->
          words[2].matches(TOKEN)
              ? said(scheduler.perform(new RenewLease(words[1], Long.parseLong(words[2]))))
              : "refused: '" + words[2] + "' is not a token";
      case "events 1" -> scheduler.eventsAfter(words[1]).toString();
      case "done 3" -> said(scheduler.perform(new FinishJob(words[1], words[2], words[3])));
      case "jobs 0" -> scheduler.jobs().toString();
      default ->
          priority >= 0 && words.length > 1
              ? said(scheduler.submit(line.strip().split("\\s", 2)[1], priority))
              : "worker NAME | submit COMMAND | urgent COMMAND | next NAME | done JOB NAME RESULT"
                  + " | jobs | lease NAME | renew JOB TOKEN | renew-all JOB TOKEN [JOB TOKEN]..."
                  + " | events AFTER_ID";
    };
  }

  private String renewAll(String[] words) throws InterruptedException, ExecutionException {
    List<RenewLease> renewals = new ArrayList<>();
    for (int i = 2; i < words.length; i += 2) {
      if (!words[i].matches(TOKEN)) {
        return "refused: '" + words[i] + "' is not a token";
      }
      renewals.add(new RenewLease(words[i - 1], Long.parseLong(words[i])));
    }
    return said(scheduler.perform(new RenewLeases(renewals)));
  }

  private static <R> String said(CompletableFuture<Outcome<R>> coming)
      throws InterruptedException, ExecutionException {
    Outcome<R> outcome = coming.get();
    if (outcome instanceof Outcome.Applied<R> applied) {
      return "version " + applied.version() + ": " + applied.result();
    }
    if (outcome instanceof Outcome.Unchanged<R> unchanged) {
      return "as it was: " + unchanged.result();
    }
    return "refused: " + ((Outcome.Refused<R>) outcome).reason();
  }
}
