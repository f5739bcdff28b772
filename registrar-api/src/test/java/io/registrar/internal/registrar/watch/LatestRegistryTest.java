package io.registrar.internal.registrar.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.watch.LatestRegistry.Mark;
import io.registrar.internal.registrar.watch.LatestRegistry.State;
import io.registrar.record.Digest;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which state a master keeps when its readers, its follower and its writer race, and as of when it
 * calls that state current.
 *
 * <p>A state is written as its version and its only record. Each script begins with {@code 5a},
 * current at time 10. {@code ask 20} begins a request at that time; {@code read 20 6b} and {@code
 * head 20 6b} end it. A state with {@code !} has a header that gives up all earlier commits.
 */
class LatestRegistryTest {
  private final LatestRegistry latest = LatestRegistry.withRecentKeys();
  private final Map<String, Mark> marks = new HashMap<>();

  record Note(String id) {
    static final RecordType<Note> TYPE = RecordType.json("note", Note.class, Note::id);
  }

  private record Past(String registry, boolean givenUp) implements Lineage {
    @Override
    public boolean undoes(String other, long version) {
      return givenUp;
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # script,                                      state, current at, rollbacks
          ask 20,                                                 5a, 10, 0
          ask 20; read 20 5a,                                     5a, 20, 0
          ask 20; read 20 6b,                                     6b, 20, 0
          ask 20; head 20 5a,                                     5a, 20, 0
          # A commit does not tell whether it is the latest.
          commit 6b,                                              6b, 10, 0
          commit 7c; commit 6b,                                   7c, 10, 0
          commit 6b; commit 6c,                                   6b, 10, 0
          # Another head says nothing for the copy until that has reached it.
          ask 20; head 20 5b,                                     5a, 10, 0
          ask 20; head 20 4a,                                     5a, 10, 0
          ask 20; head 20 7a,                                     5a, 10, 0
          ask 20; head 20 7c; commit 6b,                          6b, 10, 0
          ask 20; head 20 7c; commit 7c,                          7c, 20, 0
          ask 20; head 20 7c; commit 6b; commit 8d,               8d, 20, 0
          ask 20; head 20 6b; ask 30; head 30 7c; commit 7c,      7c, 30, 0
          head 0 5a,                                              5a, 10, 0
          # An answer that was overtaken is no rollback.
          ask 20; commit 7c; read 20 6b,                          7c, 20, 0
          ask 20; commit 7c; head 20 5a,                          7c, 20, 0
          ask 20; ask 30; read 30 6b; read 20 5a,                 6b, 30, 0
          read 0 4b,                                              5a, 10, 0
          read 0 6b,                                              6b, 10, 0
          # An answer behind what was known before its request is one.
          ask 20; read 20 4a,                                     4a, 20, 1
          commit 6b; ask 20; read 20 4a,                          4a, 20, 1
          ask 20; read 20 5b,                                     5b, 20, 1
          ask 20; ask 30; read 30 4b; read 20 6c,                 4b, 30, 1
          ask 20; read 20 4b; commit 5c,                          5c, 20, 1
          ask 20; ask 30; head 30 7c; read 20 4b; commit 7d,      7d, 20, 1
          # So is a later version whose header says so, unless no record differs.
          ask 20; read 20 9b!,                                    9b, 20, 1
          commit 6c; ask 20; read 20 9b!,                         9b, 20, 1
          ask 20; read 20 9a!,                                    9a, 20, 0
          ask 20; read 20 9b!; commit 10c,                       10c, 20, 1
          """)
  void theStateIsNeverCalledMoreCurrentThanItIs(
      String script, String state, long currentAt, int rollbacks) {
    for (String step : ("ask 0; ask 10; read 10 5a; " + script).split("; ", -1)) {
      take(step.split(" ", -1));
    }

    State found = latest.state().orElseThrow();
    assertThat(found.registry().version()).isEqualTo(registry(state).version());
    assertThat(found.registry().digest()).isEqualTo(registry(state).digest());
    assertThat(found.currentAt()).isEqualTo(currentAt);
    assertThat(found.rollbacks()).isEqualTo(rollbacks);

    Digest first = registry("5a").digest();
    assertThat(latest.keysSince(new WatchPosition("own", 1, 5, first)).isPresent())
        .as("a watch can resume at the first state")
        .isEqualTo(rollbacks == 0);
    assertThat(latest.keysSince(new WatchPosition("another", 1, 5, first))).isEmpty();
  }

  private void take(String[] words) {
    switch (words[0]) {
      case "ask" -> marks.put(words[1], new Mark(latest.mark().known(), Long.parseLong(words[1])));
      case "read" -> {
        Lineage lineage = new Past("own", words[2].endsWith("!"));
        latest.read(marks.get(words[1]), registry(words[2]), lineage);
      }
      case "head" -> {
        Registry head = registry(words[2]);
        latest.readHead(
            marks.get(words[1]), head.version(), copy -> copy.digest().equals(head.digest()));
      }
      case "commit" -> {
        Registry next = registry(words[1]);
        Batch batch = Batch.of(Header.EMPTY).delete(new RecordKey("note", "none")).build();
        latest.advance(next, new LatestRegistry.Step(next.version() - 1, batch));
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  private static Registry registry(String state) {
    Note note = new Note(state.replaceAll("[^a-z]", ""));
    long version = Long.parseLong(state.replaceAll("\\D", ""));
    return new Registry(version, 1, Records.EMPTY.with(Note.TYPE, note));
  }
}
