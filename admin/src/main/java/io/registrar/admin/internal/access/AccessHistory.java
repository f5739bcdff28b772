package io.registrar.admin.internal.access;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.record.AuditEntry;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records changes to the credentials file in the history: access granted, revoked or changed. Only
 * names and roles are recorded, never secrets. Each master has its own file, so the leader skips
 * changes that another has already recorded.
 */
public final class AccessHistory {
  /** The subject kind of these history entries. */
  static final String KIND = "access";

  private static final Logger LOG = LoggerFactory.getLogger(AccessHistory.class);
  private static final RecordType<AuditEntry> TYPE =
      RecordType.json(KIND, AuditEntry.class, AuditEntry::principal);
  private static final long PERIOD_MILLIS = 1_000;

  /** This many names fit into one commit, even at maximum length. */
  private static final int MAX_NAMES_PER_COMMIT = 200;

  /** Ports that share a file would otherwise both find a change missing, and both record it. */
  private static final Map<Registrar, Object> TURNS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final CredentialsFile file;
  private Credentials baseline;

  /** The change recorded for a name. */
  private record Note(String action, String detail) implements Comparable<Note> {
    @Override
    public int compareTo(Note other) {
      return (action + detail).compareTo(other.action + other.detail);
    }
  }

  /** Uses the file's current content as the baseline. */
  public AccessHistory(CredentialsFile file) {
    this.file = file;
    this.baseline = file.current();
  }

  /** Records changes from the baseline until the term is over. Does not block. */
  public void follow(Registrar registrar, CompletableFuture<?> over) {
    ScheduledExecutorService timer = Daemons.scheduler("access-history");
    Object turn = TURNS.computeIfAbsent(registrar, first -> new Object());
    Runnable inTurn =
        () -> {
          synchronized (turn) {
            catchUp(registrar);
          }
        };
    timer.scheduleWithFixedDelay(inTurn, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    over.thenRun(timer::shutdown);
  }

  private synchronized void catchUp(Registrar registrar) {
    Credentials now = file.current();
    if (now == baseline) {
      return;
    }
    try {
      for (Map.Entry<Note, List<String>> change : changes(now, registrar.registry()).entrySet()) {
        List<String> names = change.getValue();
        for (int i = 0; i < names.size(); i += MAX_NAMES_PER_COMMIT) {
          note(
              registrar,
              change.getKey(),
              names.subList(i, Math.min(i + MAX_NAMES_PER_COMMIT, names.size())));
        }
      }
      baseline = now;
    } catch (RegistrarException e) {
      LOG.debug("cannot record access changes now; will retry", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void note(Registrar registrar, Note note, List<String> names)
      throws RegistrarException, InterruptedException {
    Outcome<Integer> outcome =
        registrar.applyAndWait(
            edit -> {
              edit.decisions(note.action(), TYPE, names, note.detail());
              edit.keepNotes();
              return names.size();
            },
            Principal.MASTER);
    if (outcome instanceof Outcome.Refused<Integer> refused) {
      LOG.warn("cannot record in the history: {} {}: {}", note.action(), names, refused.reason());
    }
  }

  /** Groups names by change, omitting changes already in the history. */
  private Map<Note, List<String>> changes(Credentials now, Registry registry) {
    Map<String, Note> lastRecorded = lastRecorded(registry);
    TreeSet<String> names = new TreeSet<>(baseline.names());
    names.addAll(now.names());
    Map<Note, List<String>> changes = new TreeMap<>();
    for (String name : names) {
      change(baseline.identity(name), now.identity(name))
          .filter(note -> !note.equals(lastRecorded.get(name)))
          .ifPresent(note -> changes.computeIfAbsent(note, same -> new ArrayList<>()).add(name));
    }
    return changes;
  }

  private static Optional<Note> change(Optional<Identity> before, Optional<Identity> now) {
    if (before.equals(now)) {
      return Optional.empty();
    }
    if (now.isEmpty()) {
      return Optional.of(new Note("access revoked", ""));
    }
    return Optional.of(
        new Note(before.isEmpty() ? "access granted" : "access changed", describe(now.get())));
  }

  private static String describe(Identity identity) {
    String role = identity.role().name().toLowerCase(Locale.ROOT);
    return identity.speaks() == Identity.Speaks.FOR_OTHERS ? role + ", for others" : role;
  }

  /** The latest recorded change for each name. */
  private static Map<String, Note> lastRecorded(Registry registry) {
    Map<String, Note> lastRecorded = new HashMap<>();
    registry
        .all(AuditEntry.DECISION)
        .filter(entry -> entry.subjectKind().equals(KIND))
        .forEach(
            entry -> {
              Note note = new Note(entry.action(), entry.detail());
              entry.subjects().forEach(name -> lastRecorded.put(name, note));
            });
    return lastRecorded;
  }
}
