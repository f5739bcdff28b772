package io.registrar.log.sim;

/** Decides, message by message and sync by sync, which fault to inject. */
interface FaultSource {
  /** What a message is about. */
  enum Traffic {
    /** A request that may decide a log position. */
    BALLOT,
    /** Its answer. */
    VOTE,
    /** The question whether a membership is accepted. */
    MEMBERSHIP,
    /** A founding record, on its way to those who are to hold it. */
    FOUNDING,
    /** The answer to any other question. */
    ANSWER,
    OTHER;

    /** Whether the message may decide a log position. */
    boolean decides() {
      return this == BALLOT || this == VOTE || this == MEMBERSHIP;
    }

    boolean answers() {
      return this == VOTE || this == ANSWER;
    }
  }

  MessageFault message(int from, int to, long ordinal, Traffic traffic);

  /** Stops injecting faults. */
  void quiet();

  /** How many milliseconds this sync takes. */
  long sync(int node, long ordinal, long now);
}
