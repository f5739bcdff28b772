package io.registrar.campaign.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.campaign.check.Answer;
import io.registrar.campaign.check.Call;
import io.registrar.campaign.check.CurrentRead;
import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Judges;
import io.registrar.campaign.check.Sighting;
import io.registrar.campaign.check.State;
import io.registrar.campaign.check.Usage;
import io.registrar.campaign.check.Violation;
import io.registrar.campaign.check.Write;
import io.registrar.campaign.embedder.Embedder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** With one process of an {@link Embedder}. Never blocks its callers. Thread-safe. */
public final class Conversation {
  /** More than one, so that they share questions to the storage. */
  private static final int MOST_CURRENT_READS = 4;

  /** More, so that those after an acknowledgement reach a master at which the others hang. */
  private static final int MOST_WITH_PURSUERS = 8;

  private final String master;
  private final History history;
  private final Judges judges;
  private final TermReports terms;
  private final LeaseReports leases;
  private final Consumer<String> events;
  private final Consumer<Moment> moments;
  private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
  private final Map<Long, Call> unanswered = new HashMap<>();
  private final NavigableSet<Long> currentReads = new TreeSet<>(); // when those under way began
  private final Set<Long> named = new HashSet<>(); // those of the unanswered that are named calls
  private long lastCurrentRead = -1;
  private long lastNamedCall = -1;
  private final List<Usage> usage = new CopyOnWriteArrayList<>();
  private final AtomicBoolean reading = new AtomicBoolean();
  private volatile Optional<String> adminPort = Optional.empty();
  private volatile Optional<State> heard = Optional.empty();
  private volatile String health = "STARTING";
  private volatile boolean ended;

  /**
   * @param events gets what is worth a line of the schedule, beginning with the master's name
   */
  Conversation(
      String master,
      Process process,
      Judges judges,
      Consumer<String> events,
      Consumer<Moment> moments) {
    this.master = master;
    this.judges = judges;
    history = judges.history();
    terms = new TermReports(master, judges);
    leases = new LeaseReports(history);
    this.events = events;
    this.moments = moments;
    Thread writer = new Thread(() -> send(process), master + "-requests");
    writer.start();
    new Thread(() -> receive(process, writer), master + "-answers").start();
  }

  /** Returns false if the process has ended. */
  public boolean write(Write write) {
    return ask("write ", write);
  }

  public synchronized boolean hasIdleCaller() {
    return named.size() < Embedder.CALLERS;
  }

  /** Writes through the named operation, whether the master leads or not. */
  public synchronized void call(Write write) {
    if (ask("call ", write)) {
      named.add(write.number());
    }
  }

  /** Whether a named call that began after this time has been acknowledged. */
  public synchronized boolean hasCalledSince(long time) {
    return lastNamedCall > time;
  }

  private synchronized boolean ask(String verb, Write write) {
    if (!ended) {
      unanswered.put(
          write.number(), new Call(write, master, history.now(), 0, new Answer.Unknown("died")));
      requests.add(
          verb
              + write.number()
              + " "
              + write.cell()
              + " "
              + write.expected()
              + " "
              + write.bytes());
    }
    return !ended;
  }

  /** Takes or renews a lease, if the master leads. */
  public void renew(int slot) {
    requests.add("renew " + slot);
  }

  /** Reads the master's copy, unless it is still busy with the last read. */
  public void read() {
    if (reading.compareAndSet(false, true)) {
      requests.add("read");
    }
  }

  /** Begins a current read, unless several are under way. */
  public void readCurrent() {
    readCurrent(MOST_CURRENT_READS);
  }

  /** Begins a current read that follows an acknowledgement, beside those that are under way. */
  public void pursue() {
    readCurrent(MOST_WITH_PURSUERS);
  }

  private synchronized void readCurrent(int most) {
    long began = history.now();
    if (currentReads.size() < most && currentReads.add(began)) {
      requests.add("current " + began);
    }
  }

  /** Whether a current read that began after this time has succeeded, and all before it ended. */
  public synchronized boolean hasReadCurrentSince(long time) {
    return lastCurrentRead > time && currentReads.floor(time) == null;
  }

  /** Has the master report a snapshot that begins within this time. */
  void watchSnapshots(Duration patience) {
    requests.add("snapshots " + patience.toMillis());
  }

  /** Asks for another element of {@link #usage}. */
  public void measure() {
    requests.add("usage");
  }

  public List<Usage> usage() {
    return usage;
  }

  public synchronized int unanswered() {
    return unanswered.size();
  }

  /** The state that the current elector's listener has. */
  public Optional<State> heard() {
    return heard;
  }

  /** Of its latest term. */
  public CompletableFuture<TermEnd> termEnd() {
    return terms.end();
  }

  /** Whether the process is known to have run at this time or later. */
  public boolean hasRunSince(long time) {
    return terms.lastPulse() >= time;
  }

  public String adminPort() {
    return adminPort.orElseThrow();
  }

  boolean isOpen() {
    return adminPort.isPresent() && !ended;
  }

  boolean leads() {
    return health.startsWith("LEADING");
  }

  private void send(Process process) {
    try (Writer out = process.outputWriter(UTF_8)) {
      while (true) {
        out.write(requests.take() + "\n");
        if (requests.isEmpty()) {
          out.flush();
        }
      }
    } catch (IOException | InterruptedException processEnded) {
      requests.clear(); // their outcome is recorded as unknown
    }
  }

  private void receive(Process process, Thread writer) {
    try (BufferedReader in = process.inputReader(UTF_8)) {
      StringBuilder line = new StringBuilder();
      // Not readLine, which would also give a line that a kill has cut short.
      for (int next = in.read(); next >= 0; next = in.read()) {
        if (next != '\n') {
          line.append((char) next);
        } else {
          understand(line.toString());
          line.setLength(0);
        }
      }
    } catch (IOException | RuntimeException e) {
      history.add(new Violation(master + " cannot be understood", e));
    }
    writer.interrupt();
    terms.exited();
    synchronized (this) {
      ended = true;
      unanswered.values().forEach(history::add);
      unanswered.clear();
    }
    events.accept(master + " exited with " + process.onExit().join().exitValue());
  }

  private void understand(String line) {
    String[] words = line.split(" ");
    String run = master + "/" + words[0];
    String rest =
        line.substring(Math.min(line.length(), words[0].length() + words[1].length() + 2));
    switch (words[1]) {
      case "applied" -> {
        boolean asLeader = !isNamed(number(words, 2));
        answer(run, words, new Answer.Applied(number(words, 3), number(words, 4)));
        if (asLeader) {
          // Without the lock: listeners call other conversations.
          moments.accept(Moment.ACKNOWLEDGED);
        }
      }
      case "pulse" -> terms.pulse(rest);
      case "begins" -> terms.begins();
      case "ends" -> terms.ends(rest);
      case "moment" -> moments.accept(Moment.valueOf(words[2]));
      case "repeated" ->
          answer(
              run,
              words,
              new Answer.Repeated(new Answer.Applied(number(words, 3), number(words, 4))));
      case "refused" ->
          answer(
              run, words, new Answer.Refused(number(words, 3), number(words, 4), number(words, 5)));
      case "failed" -> answer(run, words, new Answer.Failed(words[3].intern()));
      case "unknown" -> answer(run, words, new Answer.Unknown(words[3].intern()));
      case "placed" -> {
        for (int i = 2; i < words.length; i += 2) {
          history.placed(number(words, i), number(words, i + 1), run.intern());
        }
      }
      case "heard" -> heard = Optional.of(shown(run + "'s listener", words));
      case "read" -> {
        shown(run + "'s reader", words);
        reading.set(false);
      }
      case "current" -> current(run, words, Optional.of(state(words, 4)));
      case "uncurrent" -> current(run, words, Optional.empty());
      case "renewed" -> judges.expiry().add(leases.renewal(run, words));
      case "lapsed" -> judges.expiry().add(leases.lapse(words));
      case "unread" -> reading.set(false);
      case "usage" -> usage.add(new Usage(number(words, 2), number(words, 3), number(words, 4)));
      case "wrong" -> history.add(new Violation(run + ": " + rest));
      default -> event(words[1], rest);
    }
  }

  private void event(String kind, String text) {
    if (kind.equals("started")) {
      heard = Optional.empty();
      adminPort = Optional.of(text);
    } else if (kind.equals("health")) {
      if (!text.startsWith("LEADING")) {
        terms.standsBy();
      }
      if (text.strip().equals(health)) {
        return;
      }
      health = text.strip();
    }
    events.accept(master + " " + kind + " " + text);
    if (text.contains("accept-loss")) {
      history.add(
          new Violation(
              master + " demands accept-loss, although no disk lost anything synced", text));
    }
  }

  private synchronized boolean isNamed(long write) {
    return named.contains(write);
  }

  private synchronized void answer(String run, String[] words, Answer answer) {
    Call call = unanswered.remove(number(words, 2));
    history.add(new Call(call.write(), run.intern(), call.began(), history.now(), answer));
    boolean wasNamed = named.remove(call.write().number());
    if (answer instanceof Answer.Applied && wasNamed) {
      lastNamedCall = Math.max(lastNamedCall, call.began()); // it does not show who leads
    } else if (answer instanceof Answer.Applied) {
      judges.deposed().acknowledged(master, call.began(), history.now());
    }
  }

  private synchronized void current(String run, String[] words, Optional<State> state) {
    long began = number(words, 2);
    history.add(new CurrentRead(run.intern(), began, Duration.ofMillis(number(words, 3)), state));
    currentReads.remove(began);
    if (state.isPresent()) {
      lastCurrentRead = Math.max(lastCurrentRead, began);
    }
  }

  private static State state(String[] words, int from) {
    return new State(number(words, from), number(words, from + 1), number(words, from + 2));
  }

  private State shown(String by, String[] words) {
    State state = state(words, 2);
    history.add(new Sighting(by.intern(), history.now(), state));
    return state;
  }

  private static long number(String[] words, int index) {
    return Long.parseLong(words[index]);
  }

  @Override
  public String toString() {
    return master
        + ": "
        + health
        + ", "
        + unanswered()
        + " writes unanswered, listener at "
        + heard;
  }
}
