package io.registrar.tck;

import java.util.Map;
import java.util.Optional;

/**
 * What a failure's message says about the rule that was broken.
 *
 * @param expects what the rule expects, in a sentence
 * @param lookAt where the fault is likely to be
 */
record RuleHint(String expects, String lookAt) {
  /** For the rules that a generated trial can find broken, whatever its test is named for. */
  private static final Map<String, RuleHint> BY_RULE =
      Map.ofEntries(
          hint(
              "2.1",
              "a batch takes effect whole or not at all, with its deletes and its header",
              "puts, deletes or a header that are left out, or written outside the atomic step"),
          hint(
              "2.2",
              "a commit that was acknowledged is never lost",
              "an acknowledgement that comes before the engine has synced or replicated the write, and errors that are taken for success"),
          hint(
              "2.3",
              "each commit makes exactly one version, above the one before and above the floor",
              "how the version is computed and stored, and a write that is carried out twice"),
          hint(
              "3.1",
              "an acquire returns a session whose epoch exceeds every earlier one and the floor's",
              "an epoch that is not raised in one durable step, and what a failed call leaves locked"),
          hint(
              "3.2",
              "once an acquire has returned, no commit of an earlier session takes effect",
              "the epoch's check, which must be in the same atomic step as the write"),
          hint(
              "3.3",
              "a session that was told it is fenced refuses every later call",
              "a session that does not remember that it has ended"),
          hint(
              "3.4",
              "an acquire needs no help from the earlier holder, and one that failed fences no later session",
              "locks that a stopped holder keeps, an epoch that is raised without a condition, and errors that are taken for a fence"),
          hint(
              "3.5",
              "a confirm returns only for the latest session",
              "an epoch that is read from a cache or a replica, and errors that are taken for a yes"),
          hint(
              "4.1",
              "an acquire's snapshot holds exactly the records at its fence",
              "records that are read before the fence, or from a replica; puts or deletes that a commit left out"),
          hint(
              "4.2",
              "a read shows exactly the records of one current version",
              "puts or deletes that a commit left out; pages of different versions; answers from a cache or a replica"),
          hint(
              "5.1",
              "a commit that is reported as without effect has none",
              "an error after the write was sent, which needs CommitUnknownException unless the outcome is found out"),
          hint(
              "5.2",
              "a commit whose answer is lost is told truly, or as unknown",
              "a repetition that meets its own first try, and another's commit that is taken for its own"),
          hint(
              "5.3",
              "an unknown outcome ends the session, and the next acquire settles it for good",
              "a session that goes on after CommitUnknownException, and writes whose condition the engine does not check"),
          hint(
              "5.4",
              "every call ends within its timeout",
              "connecting, writing to a socket, waiting for a lock or retrying without the call's deadline"),
          hint("6.1", "a close ends within 10 seconds", "what close() waits for without a limit"),
          hint(
              "6.2",
              "opening a storage and closing a session harm no commit and no session",
              "a registry that is created without a condition, and a close that tidies up"),
          hint(
              "7.3",
              "a call fails only as the contract allows, and works again once the engine does",
              "how the engine's errors are translated, and what is not set up again after a lost connection"),
          hint(
              "8.1",
              "at most one candidate leads at a time",
              "a lease that is counted from the reply; grants, renewals and releases without a condition"),
          hint(
              "8.2",
              "a leader keeps its lease while it can reach the engine, and a candidate wins once nobody leads",
              "renewals and campaigns that stop after a failure, or need something that the engine has lost"),
          hint(
              "8.3",
              "a leader that resigns or is deposed no longer leads, and another can",
              "what a resignation releases, and what the leader is told"),
          hint(
              "9.1",
              "a feed delivers every commit once, whole and in order",
              "the version from which a feed resumes, and what it must set up again after a lost connection"),
          hint(
              "9.2",
              "a feed that cannot go on says StartFromSnapshot, and keeps saying so",
              "a feed that skips what it has lost, or does not remember that it gave up"),
          hint(
              "9.3",
              "the steps of a merged feed lead to exactly the records of their versions",
              "keys that the journal lacks, values that are read later than the head, and a position that moves before the step is returned"));

  /** The hint for a rule; the test's own is the more exact one if it is of that rule. */
  static RuleHint of(String broken, Rule tested) {
    return broken.equals(tested.value())
        ? new RuleHint(tested.expects(), tested.lookAt())
        : Optional.ofNullable(BY_RULE.get(broken))
            .orElse(
                new RuleHint(
                    "what rule " + broken + " says",
                    "rule " + broken + " in the storage contract"));
  }

  private static Map.Entry<String, RuleHint> hint(String rule, String expects, String lookAt) {
    return Map.entry(rule, new RuleHint(expects, lookAt));
  }
}
