package io.registrar.internal.elector.named;

import static io.registrar.internal.elector.named.Instances.ADD;
import static io.registrar.internal.elector.named.Instances.LONG;
import static io.registrar.internal.elector.named.Instances.count;
import static io.registrar.internal.elector.named.Instances.onNextRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.UnreachableException;
import io.registrar.internal.elector.definition.Values;
import io.registrar.internal.elector.named.CallMessage.Status;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.record.Migration;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls during a rollout, when the leader runs another version of the program. */
class OtherVersionTest {
  private Instances instances;

  @BeforeEach
  void begin(@TempDir Path work) {
    instances = new Instances(work);
  }

  @AfterEach
  void end() {
    instances.close();
  }

  record Narrow(String id) {}

  record Wide(String id, Optional<String> note) {}

  enum Few {
    @JsonEnumDefaultValue
    RED
  }

  enum Many {
    RED,
    BLUE
  }

  record OfFew(Few colour) {}

  record OfMany(Many colour) {}

  private static <I, R> NamedOperation<I, R> giving(Class<I> input, Class<R> type, R result) {
    return NamedOperation.of(
        "call",
        input,
        type,
        any ->
            edit -> {
              Instances.add("a").perform(edit);
              return result;
            });
  }

  @Test
  void aFieldThatTheLeaderLacksFailsOnlyIfItIsSet() throws Exception {
    instances.start(giving(Narrow.class, Boolean.class, true));
    var wide = giving(Wide.class, Boolean.class, true);
    LeaderElector caller = instances.start(wide);

    assertThatThrownBy(() -> caller.applyAndWait(wide, new Wide("a", Optional.of("secret")), LONG))
        .isInstanceOf(UnreachableException.class)
        .hasMessageNotContaining("secret");
    assertThat(caller.applyAndWait(wide, new Wide("a", Optional.empty()), LONG).result()).isTrue();
    assertThat(count(caller, "a")).isEqualTo(1);
  }

  @Test
  void aConstantThatTheLeaderLacksIsNotTakenForItsDefault() throws Exception {
    instances.start(giving(OfFew.class, Boolean.class, true));
    var many = giving(OfMany.class, Boolean.class, true);
    LeaderElector caller = instances.start(many);

    assertThatThrownBy(() -> caller.applyAndWait(many, new OfMany(Many.BLUE), LONG))
        .isInstanceOf(UnreachableException.class);
    assertThat(count(caller, "a")).isZero();
  }

  @Test
  void anInputThatTheLeaderCannotReadIsNotQuoted() {
    instances.start(giving(Long.class, Boolean.class, true));
    var text = giving(String.class, Boolean.class, true);
    LeaderElector caller = instances.start(text);

    assertThatThrownBy(() -> caller.applyAndWait(text, "secret", LONG))
        .isInstanceOf(UnreachableException.class)
        .hasMessageNotContaining("secret");
  }

  @Test
  void acrossAMigrationOnlyAResultOfTheSameFormIsGiven() throws Exception {
    instances.start(ADD, giving(String.class, Narrow.class, new Narrow("a")));
    var wide = giving(String.class, Wide.class, new Wide("a", Optional.empty()));
    LeaderElector caller =
        instances.start(it -> it.operations(ADD, wide).migrations(Migration.of(1, "notes")));

    assertThatThrownBy(() -> caller.applyAndWait(wide, "a", LONG))
        .isInstanceOf(UnreachableException.class)
        .hasMessageContaining("migration");
    assertThat(caller.applyAndWait(ADD, "a", LONG).result()).isEqualTo(1);
  }

  @Test
  void aFormIgnoresOnlyWhatJsonDoesNotShow() {
    record Renamed(Optional<String> note, String id) {}
    record Listed(String id, List<String> note) {}

    assertThat(Values.of(Wide.class).form())
        .isEqualTo(Values.of(Renamed.class).form())
        .isNotEqualTo(Values.of(Listed.class).form())
        .isNotEqualTo(Values.optional(Values.of(Wide.class)).form());
    assertThat(Values.of(OfFew.class).form()).isNotEqualTo(Values.of(OfMany.class).form());
  }

  @Test
  void anUnreadableResultDoesNotSayThatNothingChanged() throws Exception {
    instances.start(giving(String.class, String.class, "secret"));
    var number = giving(String.class, Long.class, 1L);
    LeaderElector caller = instances.start(number);

    assertThatThrownBy(() -> caller.applyAndWait(number, "a", LONG))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageNotContaining("secret")
        .hasNoCause();
    assertThat(count(caller, "a")).isEqualTo(1);
  }

  @Test
  void aRefusalOfALaterReleaseIsStillARefusal() throws Exception {
    instances.start(ADD);
    LeaderElector caller = instances.start(ADD);
    onNextRun(caller, call -> CallServer.now(Status.REFUSED, "NOVEL:no"));

    assertThat(caller.applyAndWait(ADD, "a", LONG))
        .isEqualTo(new Outcome.Refused<>(Refusal.Cause.INVALID, "no"));
  }
}
