package io.registrar.internal.elector.named;

import static io.registrar.internal.elector.named.Instances.ADD;
import static io.registrar.internal.elector.named.Instances.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.UnreachableException;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that carry a record whose meaning a migration changes, while its fields stay. */
class MigratedRecordsTest {
  record Price(String id, long amount) {
    static final RecordType<Price> TYPE = RecordType.json("price", Price.class, Price::id);
  }

  record Former(String id, long amount) {
    static final RecordType<Former> TYPE = RecordType.json("price", Former.class, Former::id);
  }

  record Prices(List<? extends Price> all) {}

  private static final Price TEA = new Price("tea", 3);
  private static final NamedOperation<Price, Boolean> SET =
      NamedOperation.of(
          "set",
          Price.class,
          Boolean.class,
          price ->
              edit -> {
                edit.put(Price.TYPE, price);
                return true;
              });
  private static final NamedOperation<String, Prices> LIST =
      NamedOperation.of(
          "list",
          String.class,
          Prices.class,
          prefix -> edit -> new Prices(edit.withPrefix(Price.TYPE, prefix).toList()));
  private static final NamedOperation<String, Optional<Price>> FIND =
      NamedOperation.ofOptional(
          "find", String.class, Price.class, id -> edit -> edit.get(Price.TYPE, id));

  private Instances instances;

  @BeforeEach
  void begin(@TempDir Path work) {
    instances = new Instances(work);
  }

  @AfterEach
  void end() {
    instances.close();
  }

  private static Migration times(String description, int factor) {
    return Migration.of(1, description)
        .convert(Former.TYPE, Price.TYPE, it -> new Price(it.id(), it.amount() * factor));
  }

  private LeaderElector start(Migration... migrations) {
    return instances.start(
        it -> it.types(Price.TYPE).operations(ADD, SET, LIST, FIND).migrations(migrations));
  }

  private static void assertOnlyPlainValuesPass(LeaderElector leader, LeaderElector caller)
      throws Exception {
    assertThatThrownBy(() -> caller.applyAndWait(SET, TEA, LONG))
        .isInstanceOf(UnreachableException.class)
        .hasMessageContaining("a record that migration 1 converts");
    assertThatThrownBy(() -> caller.applyAndWait(LIST, "t", LONG))
        .isInstanceOf(UnreachableException.class);
    assertThatThrownBy(() -> caller.applyAndWait(FIND, "tea", LONG))
        .isInstanceOf(UnreachableException.class);
    assertThat(leader.current(LONG).get(Price.TYPE, "tea")).isEmpty();
    assertThat(caller.applyAndWait(ADD, "a", LONG).result()).isEqualTo(1);
  }

  private static void assertRecordsPass(LeaderElector caller) throws Exception {
    assertThat(caller.applyAndWait(SET, TEA, LONG).result()).isTrue();
    assertThat(caller.applyAndWait(FIND, "tea", LONG).result()).contains(TEA);
  }

  @Test
  void anOlderLeaderNeitherTakesNorGivesSuchARecord() throws Exception {
    assertOnlyPlainValuesPass(start(), start(times("cents", 100)));
  }

  @Test
  void norDoesANewerLeader() throws Exception {
    assertOnlyPlainValuesPass(start(times("cents", 100)), start());
  }

  @Test
  void norDoesALeaderWithAnotherMigrationOfTheSameNumber() throws Exception {
    assertOnlyPlainValuesPass(start(times("cents", 100)), start(times("dimes", 10)));
  }

  @Test
  void aRewordedMigrationIsTheSame() throws Exception {
    start(times("cents", 100));

    assertRecordsPass(start(times("in cents", 100).formerly("cents")));
  }

  @Test
  void aMigrationOfOtherRecordsIsNoObstacle() throws Exception {
    start(times("cents", 100));
    var offers = RecordType.json("offer", Former.class, Former::id);

    assertRecordsPass(start(times("cents", 100), Migration.of(2, "no offers").drop(offers)));
  }
}
