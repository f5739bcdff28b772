package io.registrar.growing;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Storage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code docs/migrations.md} says of changing a type, on one store. */
class MixedVersionsTest {
  private final Storage storage = new InMemoryStorage();

  @Test
  void twoVersionsOfAProgramLoseNothingOfEachOther() throws Exception {
    FirstVersion.Job a = new FirstVersion.Job("a", "make", "ann", FirstVersion.State.WAITING);
    FirstVersion.Job b = new FirstVersion.Job("b", "test", "bob", FirstVersion.State.FAILED);
    lead(FirstVersion.JOB, List.of(), List.of(a, b));

    SecondVersion.Job paused =
        new SecondVersion.Job("a", "make", SecondVersion.State.PAUSED, 5, List.of("x"));
    SecondVersion.Job urgent =
        new SecondVersion.Job("b", "test", SecondVersion.State.OTHER, 9, List.of());
    SecondVersion.Job added =
        new SecondVersion.Job("c", "ship", SecondVersion.State.WAITING, 0, List.of());
    lead(
        SecondVersion.JOB,
        List.of(
            new SecondVersion.Job("a", "make", SecondVersion.State.WAITING, 0, List.of()),
            new SecondVersion.Job("b", "test", SecondVersion.State.OTHER, 0, List.of())),
        List.of(paused, urgent, added));

    lead(
        FirstVersion.JOB,
        List.of(
            new FirstVersion.Job("a", "make", "ann", FirstVersion.State.OTHER),
            b,
            new FirstVersion.Job("c", "ship", "", FirstVersion.State.WAITING)),
        List.of(
            new FirstVersion.Job("a", "make all", "ann", FirstVersion.State.OTHER),
            new FirstVersion.Job("b", "test", "bob", FirstVersion.State.WAITING)));

    lead(
        SecondVersion.JOB,
        List.of(
            new SecondVersion.Job("a", "make all", SecondVersion.State.PAUSED, 5, List.of("x")),
            new SecondVersion.Job("b", "test", SecondVersion.State.WAITING, 9, List.of()),
            added),
        List.of());

    SecondVersion.Third renamed =
        new SecondVersion.Third("a", "make none", SecondVersion.State.PAUSED);
    SecondVersion.Third test = new SecondVersion.Third("b", "test", SecondVersion.State.WAITING);
    SecondVersion.Third ship = new SecondVersion.Third("c", "ship", SecondVersion.State.WAITING);
    lead(
        SecondVersion.THIRD,
        List.of(new SecondVersion.Third("a", "make all", SecondVersion.State.PAUSED), test, ship),
        List.of(renamed));
    lead(SecondVersion.THIRD, List.of(renamed, test, ship), List.of());
  }

  /** One start of a program: what it finds, and what it then puts. */
  private <V> void lead(RecordType<V> type, List<V> found, List<V> put) throws Exception {
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m", "h", "", "")).types(List.of(type)).build();
    try (Registrar registrar = Registrar.recover(storage, options)) {
      assertThat(registrar.registry().all(type)).containsExactlyElementsOf(found);
      for (V value : put) {
        Outcome<V> outcome =
            registrar.applyAndWait(
                edit -> {
                  edit.put(type, value);
                  return value;
                },
                Principal.MASTER);
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
      }
    }
  }
}
