package io.registrar;

import static io.registrar.PriceShop.CENTS;
import static io.registrar.PriceShop.EUROS;
import static io.registrar.PriceShop.MILLS;
import static io.registrar.PriceShop.OWNER;
import static io.registrar.PriceShop.TO_CENTS;
import static io.registrar.PriceShop.TO_MILLS;
import static io.registrar.PriceShop.put;
import static io.registrar.PriceShop.toCents;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.PriceShop.Cents;
import io.registrar.PriceShop.Euros;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Migration;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.testing.SnapshotCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program whose migration differs from the one that the records have had. */
class MigrationIdentityTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Migration TOWNS = Migration.of(1, "towns").convert(OWNER, OWNER, it -> it);

  @TempDir private Path work;
  private final PriceShop shop = new PriceShop();

  @BeforeEach
  void storeAPrice() throws Exception {
    shop.run(put(EUROS, new Euros("a", 12)), EUROS).result();
  }

  static Stream<Migration> others() {
    return Stream.of(TOWNS, toCents(1, "reworded"), TO_CENTS.convert(OWNER, OWNER, it -> it));
  }

  /** This migration, and then so many that convert nothing. */
  private static Migration[] followedBy(Migration first, int more) {
    return Stream.concat(
            Stream.of(first), IntStream.range(0, more).mapToObj(i -> Migration.of(i + 2, "empty")))
        .toArray(Migration[]::new);
  }

  @ParameterizedTest
  @MethodSource("others")
  void itNeitherLeadsNorFencesAndFailsItsCheckOfABackup(Migration other) throws Exception {
    Path backup = work.resolve("backup");
    try (Registrar leader = shop.lead(CENTS, TO_CENTS)) {
      SnapshotFile.save(leader.snapshot(), backup, Progress.NONE);

      assertThatThrownBy(() -> shop.lead(CENTS, other))
          .hasMessageContainingAll("theirs is 'cents' [price>price]", "the program's is '");
      assertThatThrownBy(() -> SnapshotCheck.of(backup, List.of(other), CENTS))
          .hasMessageContaining("theirs is 'cents'");
      assertThat(leader.applyAndWait(put(CENTS, new Cents("b", 1))))
          .isInstanceOf(Outcome.Applied.class);
    }
  }

  @Test
  void aRenumberedMigrationDoesNotRunTwice() throws Exception {
    shop.lead(CENTS, TO_CENTS).close();

    assertThatThrownBy(() -> shop.lead(CENTS, TOWNS, toCents(2, "cents")))
        .hasMessageContaining("another migration 1");
  }

  @Test
  void aRewordedOneIsAdmittedByItsFormerDescriptionAndADeletedOneIsNotMissed() throws Exception {
    shop.lead(CENTS, TO_CENTS).close();

    Migration reworded = toCents(1, "prices in cents").formerly("cents");
    assertThat(shop.run(edit -> edit.get(MILLS, "a"), MILLS, reworded, TO_MILLS).result())
        .hasValueSatisfying(it -> assertThat(it.amount()).isEqualTo(12_000));
    assertThat(shop.run(edit -> edit.count(MILLS), MILLS, TO_MILLS).result()).isOne();
    assertThatThrownBy(() -> shop.lead(MILLS, TOWNS.formerly("cents"), TO_MILLS))
        .hasMessageContaining("'registrar get registrar-migrated 1'");
  }

  @Test
  void oneThatTheHeaderHasForgottenIsStillCompared() throws Exception {
    shop.lead(CENTS, followedBy(TO_CENTS, 10)).close();

    assertThatThrownBy(() -> shop.lead(CENTS, followedBy(TOWNS, 10)))
        .hasMessageContainingAll("theirs is 'cents'", "the program's is 'towns'");
  }

  @Test
  void aLongDescriptionInAnyScriptKeepsTheHeaderSmallAndPlain() throws Exception {
    String text = "\"100 %\" + \\ \u4ef7\u683c \ud83d\udcb6";
    try (Registrar leader = shop.lead(CENTS, toCents(1, text.repeat(500)));
        Snapshot snapshot = leader.snapshot()) {
      assertThat(new String(snapshot.header().bytes(), UTF_8))
          .matches("[ -\\[\\]-~]*")
          .hasSizeLessThan(700);
    }

    assertThatThrownBy(() -> shop.lead(CENTS, TO_CENTS)).hasMessageContaining("theirs is '" + text);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void aStandbyThatSeesTheOtherOneBeginServesNoMore(int later) throws Exception {
    try (LeaderElector standby =
        LeaderElector.on("memory", work, shop.memory::open)
            .neverLead()
            .types(EUROS, OWNER)
            .migrations(followedBy(TOWNS, later))
            .start()) {
      assertThat(standby.current(LONG).get(EUROS, "a")).contains(new Euros("a", 12));

      shop.lead(CENTS, followedBy(TO_CENTS, later)).close();

      await().atMost(LONG).until(() -> standby.health().explanation().contains("is 'cents'"));
      assertThatThrownBy(() -> standby.current(Duration.ofSeconds(1)))
          .hasMessageContaining("another migration 1");
      assertThat(standby.copy().registry().get(EUROS, "a")).contains(new Euros("a", 12));
    }
  }
}
