package io.registrar.internal.elector.standing;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What takes a master out of order. <b>A master is in order exactly when it has none of these.</b>
 * A leader then answers its callers, and a standby could take over now. {@code Candidacy} lists the
 * troubles that keep a standby from campaigning.
 *
 * @param detail completes the words of its kind
 * @param cause what was thrown, if anything
 * @param foundAt by {@link System#nanoTime}, so that only a read that began later can clear the
 *     trouble
 */
public record Trouble(Kind kind, String detail, @Nullable Throwable cause, long foundAt) {
  /** What a trouble does, beyond taking its master out of order. */
  enum Effect {
    /** Current reads fail. */
    STOPS_READS,
    /** The takeover would fail, so others go first: reason 4 of {@code Candidacy}. */
    SPOILS_TAKEOVER,
    /** Watches get no changes. */
    STALLS_COPY
  }

  /** A master with several troubles reports the one that is declared first here. */
  public enum Kind {
    ENDED("%s", Effect.STALLS_COPY),

    /** It comes early, because the advice for what follows from it could harm that directory. */
    ANOTHER_DIRECTORY("%s", Effect.SPOILS_TAKEOVER),

    // Only a leader has these.
    OPERATION_BLOCKED(
        "an operation has not returned for more than %s, and no write or current read is answered"
            + " until it does; the log shows where it is stuck"),
    TERM_ENDING("its term is ending"),
    /** Unlike in a handover, another master may already commit. */
    TERM_LOST("its term is ending", Effect.STALLS_COPY),
    CALLBACK_BLOCKED(
        "a callback on an outcome's future has blocked the thread registrar-outcomes for more than"
            + " %s, and later callers get no answer until it returns; register callbacks that may"
            + " block with an ...Async method"),

    // Any master can have these, which are caused outside the library.
    LATE_RUN("%s; the log shows where it is stuck"),
    CALL_BLOCKED("%s; the log shows where it is stuck", Effect.SPOILS_TAKEOVER),
    FILE_DELETED(
        "its storage's file %s, so this master's own data will be gone at its next start;"
            + " see 'Deleted files' in docs/disasters.md",
        Effect.SPOILS_TAKEOVER),

    UNWRITABLE("its storage takes no write: %s"),

    // A standby finds these in the registry.
    MOVED("%s", Effect.STOPS_READS, Effect.SPOILS_TAKEOVER, Effect.STALLS_COPY),
    REGISTRY_REFUSED("%s", Effect.STOPS_READS, Effect.SPOILS_TAKEOVER, Effect.STALLS_COPY),
    OTHER_APPLICATION("%s", Effect.SPOILS_TAKEOVER),
    UNREADABLE("%s", Effect.STALLS_COPY),

    // A standby meets these as it tries to lead.
    NO_ADDRESS("it waits for its address before it opens the storage"),
    WITNESS_UNWRITABLE("%s", Effect.SPOILS_TAKEOVER),
    LAST_ATTEMPT_FAILED("%s"),
    ELECTION_UNREACHABLE("%s"),

    // Any master can have this one.
    THREAD_ENDED("its thread %s has ended; the log says why", Effect.STALLS_COPY),

    // These concern a standby's storage and its copy.
    NOT_REACHED("it has not reached its storage yet", Effect.STALLS_COPY),
    OUTAGE("it cannot reach its storage: %s", Effect.STALLS_COPY),
    NO_COPY("it has no copy of the records yet%s", Effect.STALLS_COPY),
    STALE_COPY("it has no current copy of the records", Effect.STALLS_COPY),
    STORAGE_CLOSED("its storage is not open", Effect.STALLS_COPY),
    NO_VOTE("it does not vote, or is behind"),
    /** The standby takes the leader for its own earlier process, and so redirects no client. */
    SAME_ADDRESS(
        "the last leader has this master's address, %s; unless it was an earlier process here,"
            + " give each master an address of its own"),

    /** The embedder declared it. It comes last, because any of the others may be its cause. */
    DECLARED("%s");

    private final String words;
    private final Set<Effect> effects;

    Kind(String words, Effect... effects) {
      this.words = words;
      this.effects = Set.of(effects);
    }

    boolean has(Effect effect) {
      return effects.contains(effect);
    }

    public Trouble of(String detail) {
      return new Trouble(this, detail, null, 0);
    }
  }

  /** Never empty, because an empty explanation means "in order". */
  public String words() {
    String words = String.format(Locale.ROOT, kind.words, detail);
    return words.isEmpty() ? kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') : words;
  }
}
