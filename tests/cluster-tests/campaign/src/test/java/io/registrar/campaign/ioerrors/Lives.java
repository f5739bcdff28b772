package io.registrar.campaign.ioerrors;

import io.registrar.leader.AfterLostLead;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The program that runs with the preloaded library. Lives mostly wait, so it runs many side by
 * side. Its arguments are a {@link Job} and a file with a line for each life.
 */
final class Lives {
  static final String ROOT = "IO_ERRORS_ROOT";
  static final String RESULT = "RESULT ";

  private static final int AT_ONCE = Integer.getInteger("io.atOnce");
  private static final int LONGEST_LIFE_MINUTES = 8;

  /** What is done with each line. */
  enum Job {
    /** Takes a set-up and a phase, and prints the site of each call on a sound disk. */
    SURVEY,
    /** Takes a case, and prints its verdict. */
    TRY,
    /** The same for a case whose call is sure to come, however busy the machine is. */
    INSIST
  }

  private Lives() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Job job = Job.valueOf(arguments[0]);
    Path root = Path.of(System.getenv(ROOT));
    // A life that hung in an earlier process has left its directory.
    String prefix = job + "-" + ProcessHandle.current().pid() + "-";
    ExecutorService places = Executors.newFixedThreadPool(AT_ONCE);
    List<Future<?>> lives = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of(arguments[1]))) {
      Disk disk = new Disk(root.resolve(prefix + lives.size()));
      lives.add(places.submit(() -> inItsOwnGroup(job, line, disk)));
      if (lives.size() < AT_ONCE) {
        Waits.pause(200); // starts take the most processor time, so they do not all come at once
      }
    }
    int status = 0;
    for (Future<?> life : lives) {
      try {
        life.get();
      } catch (ExecutionException e) {
        e.printStackTrace();
        status = 1;
      }
    }
    System.exit(status); // a case that failed may have left threads
  }

  private static Void inItsOwnGroup(Job job, String line, Disk disk) throws Exception {
    Files.createDirectory(disk.home());
    FutureTask<List<String>> life = new FutureTask<>(() -> live(job, line, disk));
    Thread thread = new Thread(new ThreadGroup(line), life, "life");
    thread.start();
    try {
      life.get(LONGEST_LIFE_MINUTES, TimeUnit.MINUTES).forEach(Lives::print);
      FileDamage.deleteTree(disk.home());
    } catch (ExecutionException | TimeoutException e) {
      if (job == Job.SURVEY) {
        throw e;
      }
      String what =
          e instanceof TimeoutException
              ? "it hangs at " + List.of(thread.getStackTrace())
              : "it throws " + e.getCause() + " at " + List.of(e.getCause().getStackTrace());
      print(new Verdict(Case.parse(line), Verdict.Outcome.STUCK, 0, what).line());
    }
    return null;
  }

  private static void print(String result) {
    System.out.println(RESULT + result);
  }

  private static List<String> live(Job job, String line, Disk disk) throws Exception {
    if (job != Job.SURVEY) {
      return List.of(new Trial(Case.parse(line), disk).run(job == Job.INSIST ? 60 : 0).line());
    }
    SetUp setUp = SetUp.valueOf(line.split(" ")[0]);
    Phase phase = Phase.valueOf(line.split(" ")[1]);
    try (Masters masters = new Masters(disk, setUp, AfterLostLead.STANDBY)) {
      Life life = new Life(setUp, masters, disk);
      life.leadUpTo(phase);
      disk.beginTrace();
      life.live(phase);
      return disk.trace().stream().map(call -> line + " " + call).toList();
    }
  }
}
