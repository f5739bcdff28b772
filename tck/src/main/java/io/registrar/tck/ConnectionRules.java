package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.tck.network.Fate;
import io.registrar.tck.network.FaultEnumeration;
import io.registrar.tck.network.ProxiedEngine;
import io.registrar.tck.network.SpiCall;
import io.registrar.tck.network.TimeoutTrials;
import io.registrar.tck.report.TckReport;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;

/**
 * The contract over a network that fails. Most tests are a part of one {@link FaultEnumeration},
 * and are judged by all rules. They apply to storages that offer a connection.
 */
interface ConnectionRules extends RuleGroup {
  /** The time allowed for a few commits on a healthy connection. */
  Duration WORKS = Duration.ofSeconds(20);

  /**
   * The system property for how long each test begins trials beyond its minimum; {@code all} for no
   * end.
   */
  String SECONDS = "registrar.tck.networkSeconds";

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "3.4",
      expects =
          "an acquire that meets a network fault gives a session at its own fence, or harms no later one",
      lookAt =
          "an epoch that is raised without a condition, or taken for its own after a lost reply; records that are read before the fence")
  default void rule_3_4_anAcquireIsSafeAtEveryExchange() throws Exception {
    Set<SpiCall> calls = SpiCall.FIRST_ACQUIRE.to(SpiCall.ACQUIRE_PAGES);
    addIfElecting(calls, SpiCall.ACQUIRE_UNDER_LEASE);
    enumerate("acquires", calls, EnumSet.allOf(Fate.class));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "3.5",
      expects =
          "a confirm that meets a network fault returns only for the latest session, and ends no other",
      lookAt = "errors that are taken for a yes, or for a fence")
  default void rule_3_5_aConfirmIsTrueAtEveryExchange() throws Exception {
    Set<SpiCall> calls = SpiCall.CONFIRM.to(SpiCall.CONFIRM_FENCED);
    addIfElecting(calls, SpiCall.CONFIRM_FENCED_UNDER_LEASE);
    enumerate("confirms", calls, EnumSet.allOf(Fate.class));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "4.2",
      expects =
          "a read that meets a network fault or commits between its requests shows one current version, or fails",
      lookAt =
          "pages of different versions, a broken stream that is taken for its end, and answers from a cache")
  default void rule_4_2_aReadIsOfOneVersionAtEveryExchange() throws Exception {
    underTest().offeredConnection();
    boolean heads = underTest().openUnwrapped().headLookup().isPresent();
    enumerate(
        "reads",
        SpiCall.READ_PAGES.to(heads ? SpiCall.READ_HEAD : SpiCall.READ_LARGE_VALUES),
        EnumSet.allOf(Fate.class));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "5.2",
      expects =
          "a commit whose connection is cut, before or after the engine has it, is told truly",
      lookAt =
          "a lost answer that is called a failure, a repetition that meets its own first try, and another's commit that is taken for its own")
  default void rule_5_2_aCommitWhoseConnectionIsCutIsToldTruly() throws Exception {
    enumerate(
        "cut commits",
        SpiCall.COMMIT.to(SpiCall.COMMIT_LARGE_VALUES),
        Fate.REQUEST_WAITS.to(Fate.TWO_REPLIES_LOST));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "5.3",
      expects =
          "a request of a commit that arrives after its failure, or after the next acquire, changes nothing",
      lookAt =
          "the condition that the engine itself checks with each write; a read that is taken as proof that nothing will arrive")
  default void rule_5_3_aCommitThatArrivesLateChangesNothing() throws Exception {
    enumerate(
        "late commits",
        SpiCall.COMMIT.to(SpiCall.COMMIT_LARGE_VALUES),
        Fate.REQUEST_LATE.to(Fate.LATE_AND_REPLY_LOST));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "6.2",
      expects =
          "opening and closing harm no commit and no session, beside a rival, during a network fault or after one",
      lookAt =
          "a registry that is created without a condition, or left half made; an open that resets a guard; an open or a close that tidies up after a commit")
  default void rule_6_2_openingAndClosingAreHarmlessAtEveryExchange() throws Exception {
    Set<SpiCall> calls = SpiCall.OPEN.to(SpiCall.SESSION_CLOSE);
    calls.addAll(Set.of(SpiCall.ACQUIRE, SpiCall.COMMIT, SpiCall.COMMIT_MANY_KEYS));
    addIfElecting(calls, SpiCall.CAMPAIGN_IN_VAIN);
    enumerate("opens and closes", calls, EnumSet.allOf(Fate.class));
  }

  @Rule(
      value = "6.1",
      expects = "close ends within 10 seconds although the engine is silent",
      lookAt =
          "a goodbye, a rollback or a resignation without a timeout; timeouts of several steps that add up")
  default void rule_6_1_closeEndsInTimeAtASilentEngine() throws Exception {
    TimeoutTrials trials =
        new TimeoutTrials(proxiedEngine(Optional.empty()), HistoryRules.SEED, time());
    underTest().found("closes at a silent engine", trials.runCloses(underTest().openUnwrapped()));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "7.3",
      expects =
          "a commit whose engine goes out of reach ends in time and is told truly, and nothing acknowledged is lost",
      lookAt =
          "reconnecting or writing to a socket without a deadline, a failure to resolve that is called a failure to commit, and what is sent once more after it was called a failure")
  default void rule_7_3_aLostConnectionFailsCommitsCleanly() throws Exception {
    enumerate(
        "commits in an outage",
        SpiCall.COMMIT.to(SpiCall.COMMIT_FULL),
        Fate.LATE_IN_AN_OUTAGE.to(Fate.HOST_SILENT));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "8.1",
      expects =
          "whatever becomes of a campaign, a renewal or a resignation, at most one leads, and the next can",
      lookAt =
          "a lease that is counted from the reply, or renewed after a failed campaign; renewals and releases without a condition")
  default void rule_8_1_atMostOneLeadsAtEveryExchange() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    enumerate("elections", SpiCall.CAMPAIGN.to(SpiCall.RESIGN), EnumSet.allOf(Fate.class));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "9.1",
      expects =
          "a feed that meets a network fault goes on with the first commit it has not delivered",
      lookAt = "the version from which a feed resumes, and events of which only a part arrived")
  default void rule_9_1_aFeedGoesOnAfterACutConnection() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    enumerate("feeds", SpiCall.FEED_LIVE.to(SpiCall.FEED_LARGE), EnumSet.allOf(Fate.class));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "9.5",
      expects =
          "a merged feed that meets a network fault goes on from the last version that it delivered, by steps of one version",
      lookAt =
          "a position that moves on before the step has arrived; values read later than the head; a wait on a dead connection")
  default void rule_9_5_aFeedGoesOnAfterACutConnection() throws Exception {
    FeedKind.MERGED.required(underTest());
    enumerate(
        "merged feeds", SpiCall.MERGED_LIVE.to(SpiCall.MERGED_LARGE), EnumSet.allOf(Fate.class));
  }

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "5.4",
      expects =
          "a call ends within its timeout, however many steps and attempts it makes, and also beside a call that hangs",
      lookAt =
          "a request, a login, a repetition or the search for a lost outcome that gets the whole timeout; a wait without a deadline for a lock or connection that another call holds; start one Deadline for the call, and give each step what is left")
  default void rule_5_4_aTimeoutBoundsTheWholeCall() throws Exception {
    TimeoutTrials trials =
        new TimeoutTrials(proxiedEngine(Optional.empty()), HistoryRules.SEED, time());
    underTest().found("timeouts of whole calls", trials.run(underTest().openUnwrapped()));
  }

  @Rule(
      value = "6.4",
      expects =
          "opens whose connection is refused, cut or silent leave no threads and files, and the next open works",
      lookAt =
          "a client, a pool, a socket or a lock that open() has made before the step that fails")
  default void rule_6_4_opensThatFailAtTheNetworkLeakNothing() throws Exception {
    Faults.Connection connection = underTest().offeredConnection();
    // The report describes the storage as this process has seen it.
    underTest().open().close();
    int failed = FailedOpens.leaveNothing(underTest().target(), connection);
    if (failed == 0) {
      throw new NotApplicable("open succeeds without reaching the engine");
    }
    underTest().found("opens that failed at the network", Integer.toString(failed));
  }

  private void addIfElecting(Set<SpiCall> calls, SpiCall call) throws Exception {
    underTest().offeredConnection();
    if (underTest().openUnwrapped().capabilities().contains(Capability.ELECTION)) {
      calls.add(call);
    }
  }

  private ProxiedEngine proxiedEngine(Optional<WatchedErrorReply> errors) throws Exception {
    Faults.Connection connection = underTest().offeredConnection();
    // The first to open an engine may set it up; the trials then open it all at once.
    underTest().open().close();
    AtomicInteger untouched = new AtomicInteger();
    return new ProxiedEngine(
        underTest().target(),
        () -> underTest().targetIn(underTest().directory("first" + untouched.incrementAndGet())),
        connection.engine(),
        connection.detour(),
        errors.map(Faults.ErrorReply.class::cast),
        Faults.FORGETTING.in(underTest().faults()));
  }

  private void enumerate(String what, Set<SpiCall> calls, Set<Fate> fates) throws Exception {
    Optional<WatchedErrorReply> errors =
        Faults.ERRORS.in(underTest().faults()).map(WatchedErrorReply::new);
    ProxiedEngine engine = proxiedEngine(errors);
    if (errors.isEmpty()) {
      underTest().found(TckReport.ERROR_REPLIES, TckReport.NOT_OFFERED);
    }
    FaultEnumeration enumeration = new FaultEnumeration(engine, HistoryRules.SEED, time());
    try {
      underTest().found("network faults of " + what, enumeration.run(calls, fates));
      if (errors.isPresent()) {
        errors.get().mustFit(() -> answerCommitsWithErrors(engine));
      }
    } finally {
      underTest().found("faults injected into " + what, enumeration.injected());
      if (errors.filter(WatchedErrorReply::hasGivenAnError).isPresent()) {
        underTest().found(TckReport.ERROR_REPLIES, "tested");
      }
    }
  }

  private String answerCommitsWithErrors(ProxiedEngine engine) throws Exception {
    // Each enumeration numbers its registries from 1, and so needs a target of its own.
    StorageTarget fresh = engine.untouched().get();
    underTest().open(fresh).close();
    // Include a lost reply: a run that injects no fault would report that the proxy was bypassed.
    Set<Fate> fates =
        EnumSet.of(Fate.REPLY_LOST, Fate.ERROR_AFTER_THE_EFFECT, Fate.ERROR_BEFORE_THE_EFFECT);
    return new FaultEnumeration(
            engine.withTarget(fresh), HistoryRules.SEED, Optional.of(Duration.ZERO))
        .run(EnumSet.of(SpiCall.COMMIT), fates);
  }

  /** The time that this run gives each test. */
  static Optional<Duration> time() {
    return time(System.getProperty(SECONDS, "8"));
  }

  /** Parses the value of {@link #SECONDS}; empty means no time limit. */
  static Optional<Duration> time(String setting) {
    if (setting.equals("all")) {
      return Optional.empty();
    } else if (!setting.matches("[0-9]{1,4}")) {
      throw new IllegalArgumentException(
          SECONDS + "=" + setting + " is not understood; give 0 to 9999 seconds, or all");
    }
    return Optional.of(Duration.ofSeconds(Integer.parseInt(setting)));
  }
}
