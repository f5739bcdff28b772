package io.registrar.zookeeper.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.backend.CallGate;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.spi.ClosedException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.zookeeper.internal.client.EnsembleVerdict.Action;
import io.registrar.zookeeper.internal.client.EnsembleVerdict.Answer;
import io.registrar.zookeeper.internal.client.EnsembleVerdict.Node;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.AsyncCallback.DataCallback;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.AsyncCallback.StringCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the answers for the {@link EnsembleVerdict} on one connection, and acts on it. It asks
 * each server until that has shown our node, or the connection ends. Its requests have callbacks,
 * because a blocking one drops the connection after {@code zookeeper.request.timeout}. Thread-safe.
 */
final class EnsembleCheck {
  private static final Logger LOG = LoggerFactory.getLogger(EnsembleCheck.class);
  private static final String THREAD = "registrar-zookeeper-check";

  /** How long a silent server holds back a client whose own server may be standalone. */
  private static final Duration SILENCE = Duration.ofMillis(1500);

  private static final int LONGEST_PAUSE_SECONDS = 8;

  /** A sidecar accepts connections for a dead server, and each session there fills the log. */
  private static final Duration AFTER_FAILED_SESSION = Duration.ofMinutes(5);

  private final ServerChoice choice;
  private final ServerQuestions questions;
  private final ZooKeeper handle;
  private final InetSocketAddress own;
  private final List<InetSocketAddress> listed;

  /** New for each connection: a server that has left its ensemble still has the earlier ones. */
  private final String node;

  private final Deadline silence = Deadline.after(SILENCE);
  private final Deadline slowness = Deadline.after(ServerQuestions.TIMEOUT);
  private final CountDownLatch decided = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final CallGate sessions = new CallGate("the check of the servers");
  private final Map<SingleServerClients, Deadline> nextSession = new ConcurrentHashMap<>();
  private final Map<InetSocketAddress, Integer> sizes = new ConcurrentHashMap<>();
  private final AtomicInteger unasked;
  private volatile ServerMode mode = ServerMode.DOWN;
  private volatile String config = "";
  private volatile boolean created;
  private volatile boolean skipped;
  private volatile EnsembleVerdict verdict = EnsembleVerdict.STAY;

  @GuardedBy("this")
  private final Map<SingleServerClients, Answer> answers = new HashMap<>();

  EnsembleCheck(
      ServerChoice choice,
      ServerQuestions questions,
      ZooKeeper handle,
      InetSocketAddress own,
      String parent) {
    this.choice = choice;
    this.questions = questions;
    this.handle = handle;
    this.own = own;
    this.listed = SingleServerClients.namedIn(questions.connection().address());
    this.unasked = new AtomicInteger(listed.size());
    this.node = parent + "/check-" + UUID.randomUUID();
  }

  void start() {
    Daemons.start(THREAD, this::run);
  }

  /** Whether the connection may be used. On a server of an ensemble, it waits for no other. */
  boolean admits(Deadline deadline) {
    if (decided.getCount() > 0
        && !Uninterruptibly.await(deadline.atMost(silence.left()), decided::await)) {
      // A server that has said its mode is not dead, so its next answer is worth more time.
      if (!silence.hasPassed()
          || (!sessions.awaitEmpty(deadline.atMost(slowness.left()).left())
              && !slowness.hasPassed())) {
        return false;
      }
      decided.countDown();
    }
    return ended.getCount() > 0;
  }

  EnsembleVerdict verdict() {
    return verdict;
  }

  void end() {
    ended.countDown();
    decided.countDown();
    sessions.close();
  }

  /** A server warns of a client that exits without closing its session. */
  void awaitSessions() {
    sessions.awaitEmpty(SILENCE);
  }

  /** Does not wait; after a failure, the node goes with its session. */
  void deleteNode() {
    if (created) {
      handle.delete(node, -1, (code, path, any) -> LOG.debug("deleting {}: {}", path, code), null);
    }
  }

  private void run() {
    skipped = listed.size() == 1 && addresses(listed.get(0)).size() <= 1;
    boolean settled = skipped || surviving(this::askOwn).getAsBoolean();
    if (skipped) {
      decided.countDown();
      forgetMoved();
      return;
    }
    for (InetSocketAddress name : listed) {
      Daemons.start(THREAD, () -> askAll(name));
    }
    repeatUnless(settled, this::askOwn);
  }

  private boolean askOwn() {
    mode = questions.mode(own, Deadline.after(ServerQuestions.TIMEOUT));
    if (mode == ServerMode.MEMBER || mode == ServerMode.UNKNOWN) {
      decided.countDown();
    }
    if (!created && ended.getCount() > 0) {
      create();
    }
    if (mode == ServerMode.STANDALONE) {
      config = readConfig();
    }
    judge();
    return created && (mode == ServerMode.MEMBER || mode == ServerMode.STANDALONE);
  }

  private void create() {
    // The client asks the list whether it contains null, at which an immutable one throws.
    List<ACL> access = new ArrayList<>(questions.connection().access().list());
    CompletableFuture<Code> answer = new CompletableFuture<>();
    StringCallback callback = (code, path, any, name) -> answer.complete(Code.get(code));
    handle.create(node, new byte[0], access, CreateMode.EPHEMERAL, callback, null);
    LOG.debug("creating {}: {}", node, answer.join());
    created = answer.join() == Code.OK;
    skipped = answer.join() == Code.NOAUTH; // such a client cannot lead
  }

  /** Empty if the server has no list of servers, or does not show it. */
  private String readConfig() {
    CompletableFuture<String> text = new CompletableFuture<>();
    DataCallback callback =
        (code, path, any, data, stat) -> text.complete(data == null ? "" : new String(data, UTF_8));
    handle.getData(ZooDefs.CONFIG_NODE, false, callback, null);
    return text.join();
  }

  /** False if the node has gone with our session, or the connection has ended. */
  private boolean stillHasNode() {
    CompletableFuture<Code> answer = new CompletableFuture<>();
    StatCallback callback = (code, path, any, stat) -> answer.complete(Code.get(code));
    handle.setData(node, new byte[0], -1, callback, null);
    return answer.join() == Code.OK;
  }

  private void askAll(InetSocketAddress name) {
    boolean settled = surviving(() -> askOnce(name)).getAsBoolean();
    if (unasked.decrementAndGet() == 0) {
      decided.countDown();
    }
    forgetMoved();
    repeatUnless(
        settled,
        () -> {
          boolean agreed = askOnce(name);
          forgetMoved();
          return agreed;
        });
  }

  /** Asks the servers of one name at the same time; true if all have shown the node. */
  private boolean askOnce(InetSocketAddress name) {
    List<SingleServerClients> servers = addresses(name);
    sizes.put(name, Math.max(1, servers.size()));
    servers.stream()
        .filter(server -> !agrees(server))
        .map(server -> Daemons.start(THREAD, () -> ask(server)))
        .toList()
        .forEach(asking -> Uninterruptibly.join(Deadline.after(Duration.ofMinutes(1)), asking));
    return !servers.isEmpty() && servers.stream().allMatch(this::agrees);
  }

  private void ask(SingleServerClients server) {
    ServerMode its = questions.mode(server.address(), Deadline.after(ServerQuestions.TIMEOUT));
    if (its == ServerMode.DOWN) {
      return;
    }
    try (CallGate.Call call = sessions.enter()) {
      // A session is a write, which would lead a former member further from its ensemble's history.
      Node found = created && !mode.excludes(its) ? find(server, its) : Node.UNKNOWN;
      if (found != Node.ABSENT || stillHasNode()) {
        note(server, new Answer(ServerChoice.nameOf(server.address()), its, found));
      }
    } catch (ClosedException e) {
      LOG.debug("the connection to {} has ended during its check", own, e);
    }
  }

  private Node find(SingleServerClients server, ServerMode its) {
    Deadline next = nextSession.get(server);
    if (its == ServerMode.UNKNOWN && next != null && !next.hasPassed()) {
      return Node.UNKNOWN;
    }
    Node found = questions.find(server, node);
    nextSession.put(
        server, Deadline.after(found == Node.UNKNOWN ? AFTER_FAILED_SESSION : Duration.ZERO));
    return found;
  }

  /** Nobody asks at an address that no name has, so what was found there would stay for ever. */
  private void forgetMoved() {
    for (InetSocketAddress server : doubted()) {
      if (!SingleServerClients.isListed(server, questions.connection().address())) {
        forget(new SingleServerClients(server));
      }
    }
  }

  private synchronized Set<InetSocketAddress> doubted() {
    Set<InetSocketAddress> all = new HashSet<>(choice.avoided());
    answers.keySet().stream().filter(it -> !agrees(it)).forEach(it -> all.add(it.address()));
    return all;
  }

  private synchronized void forget(SingleServerClients server) {
    answers.remove(server);
    nextSession.remove(server);
    choice.readmit(server.address());
    judge();
  }

  private synchronized void note(SingleServerClients server, Answer answer) {
    answers.put(server, answer);
    if (answer.mode() == ServerMode.MEMBER
        && (answer.node() == Node.PRESENT || !choice.isApart(server.address()))) {
      choice.readmit(server.address());
    } else if (mode.excludes(answer.mode())) {
      String sign = "does not share its nodes with " + ServerChoice.nameOf(own);
      choice.avoid(server.address(), EnsembleVerdict.standalone(answer.server(), sign, option()));
    }
    judge();
  }

  private synchronized boolean agrees(SingleServerClients server) {
    Answer last = answers.get(server);
    return server.address().equals(own) || (last != null && last.node() == Node.PRESENT);
  }

  private synchronized void judge() {
    EnsembleVerdict now =
        EnsembleVerdict.of(
            ServerChoice.nameOf(own),
            mode,
            config,
            answers.values(),
            listed.stream().mapToInt(name -> sizes.getOrDefault(name, 1)).sum(),
            option());
    if (skipped || ended.getCount() == 0 || now.equals(verdict)) {
      return;
    }
    verdict = now;
    if (now.action() == Action.LEAVE) {
      choice.avoid(own, now.reason());
      if (mode != ServerMode.STANDALONE) {
        choice.setApart(own);
      }
      end();
      // The session must not move along: what it has seen here is not the ensemble's history.
      handle.getTestable().injectSessionExpiration();
    }
    if (now.action() == Action.STAY) {
      LOG.info("the servers of {} no longer disagree", questions.connection().address());
    } else {
      LOG.warn("{}", now.reason());
    }
  }

  private String option() {
    return questions.connection().spelling().of("zk");
  }

  /** A question that fails is not settled. */
  private static BooleanSupplier surviving(BooleanSupplier question) {
    AtomicBoolean settled = new AtomicBoolean();
    Runnable ask = new SurvivingTask(() -> settled.set(question.getAsBoolean()));
    return () -> {
      ask.run();
      return settled.get();
    };
  }

  private void repeatUnless(boolean settled, BooleanSupplier unguarded) {
    BooleanSupplier question = surviving(unguarded);
    boolean done = settled;
    for (int pause = 1; !done; pause = Math.min(2 * pause, LONGEST_PAUSE_SECONDS)) {
      done =
          Uninterruptibly.await(Deadline.after(Duration.ofSeconds(pause)), ended::await)
              || skipped
              || question.getAsBoolean();
    }
  }

  private static List<SingleServerClients> addresses(InetSocketAddress name) {
    try {
      return SingleServerClients.at(name);
    } catch (UnknownHostException e) {
      LOG.debug("cannot resolve {}", name, e);
      return List.of();
    }
  }
}
