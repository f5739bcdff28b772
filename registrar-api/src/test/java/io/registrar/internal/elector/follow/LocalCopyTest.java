package io.registrar.internal.elector.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.follow.CatchUpReadsTest.Note;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.Registry;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Current reads of a copy that no thread refreshes or checks. */
class LocalCopyTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final RegistrarOptions OPTIONS =
      RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();

  private final StandingCell standing =
      new StandingCell(new Standing.Rules(Duration.ofDays(1), true));
  private final LocalCopy copy = new LocalCopy(standing);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aYoungCopyGivesWayToTheStorageWhicheverIsAhead(int writes) throws Exception {
    attachStorageWith("old", 2);
    assertThat(current().get(Note.TYPE, "old0")).isPresent();
    attachStorageWith("new", writes);
    assertThat(current().all(Note.TYPE)).hasSize(writes).contains(new Note("new0"));
  }

  @Test
  void aRefusedRegistryIsNotReadThoughTheCopyMatchesIt() throws Exception {
    attachStorageWith("a", 1);
    current();
    var refusal = new UnfitRegistryException("it has lost writes", null);
    standing.report(new StandingEvent.RegistryRefused(refusal, System.nanoTime()));
    assertThatThrownBy(this::current)
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("it has lost writes");
  }

  private Registry current() throws Exception {
    return copy.current(Deadline.after(LONG));
  }

  private void attachStorageWith(String prefix, int writes) throws Exception {
    Storage storage = new InMemoryStorage();
    try (Registrar registrar = Registrar.recover(storage, OPTIONS)) {
      for (int i = 0; i < writes; i++) {
        Note note = new Note(prefix + i);
        registrar
            .applyAndWait(
                edit -> {
                  edit.put(Note.TYPE, note);
                  return true;
                })
            .result();
      }
      ForeignCalls calls = LeadingRegistrar.of(registrar).calls();
      copy.attach(storage, copy.setup(OPTIONS, OPTIONS.observer(), calls));
    }
  }
}
