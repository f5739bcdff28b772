package io.registrar;

import static io.registrar.PriceShop.CENTS;
import static io.registrar.PriceShop.EUROS;
import static io.registrar.PriceShop.MILLS;
import static io.registrar.PriceShop.OWNER;
import static io.registrar.PriceShop.TO_CENTS;
import static io.registrar.PriceShop.TO_MILLS;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.PriceShop.Cents;
import io.registrar.PriceShop.Euros;
import io.registrar.PriceShop.Mills;
import io.registrar.PriceShop.Owner;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.record.KeptForm;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.SetAside;
import io.registrar.spi.StoredRecord;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Values that are set aside while migrations change their kind. */
class KeptValuesTest {
  private final PriceShop shop = new PriceShop();

  private static <V> StoredRecord kept(RecordType<V> type, V value) {
    byte[] bytes = type.codec().encode(value, null);
    return new StoredRecord(SetAside.keyOf(type.keyOf(value), bytes), bytes);
  }

  private static <V> DraftOperation<String> setAside(RecordType<V> type, V value) {
    return edit -> {
      edit.keepAside(type.keyOf(value), kept(type, value));
      return kept(type, value).key().id();
    };
  }

  /** As 2.0.0 does it. */
  private static <V> DraftOperation<String> setAsideUnstamped(RecordType<V> type, V value) {
    return edit -> {
      edit.putStored(kept(type, value));
      return kept(type, value).key().id();
    };
  }

  private static <V> Operation<List<V>> takeBack(RecordType<V> type, String id) {
    return edit -> {
      edit.takeBack(type, id);
      return edit.all(type).toList();
    };
  }

  @Test
  void eachIsConvertedFromItsOwnFormAndTakesItsStampAlong() throws Exception {
    String euros = shop.run(setAside(EUROS, new Euros("a", 12)), EUROS).result();
    String cents = shop.run(setAside(CENTS, new Cents("b", 12)), CENTS, TO_CENTS).result();
    try (Registrar leader = shop.lead(MILLS, TO_CENTS, TO_MILLS)) {
      String mills = leader.applyAndWait(setAside(MILLS, new Mills("c", 12))).result();
      for (String id : List.of(euros, cents, mills)) {
        leader.applyAndWait(takeBack(MILLS, id)).result();
      }

      assertThat(leader.registry().all(MILLS).map(Mills::amount))
          .containsExactly(12_000L, 120L, 12L);
      assertThat(leader.registry().records().kinds()).doesNotContain(SetAside.KIND, KeptForm.KIND);
    }
  }

  @Test
  void oneWhoseKindAndIdChangeComesBackAsTheNewType() throws Exception {
    RecordType<Cents> costs = RecordType.json("cost", Cents.class, Cents::id);
    Migration renaming =
        Migration.of(1, "costs").convert(EUROS, costs, it -> new Cents("x/" + it.id(), 1200));
    String id = shop.run(setAside(EUROS, new Euros("a", 12)), EUROS).result();

    assertThat(shop.run(takeBack(OWNER, id), costs, renaming)).asString().contains("cost/x/a");
    assertThat(shop.run(takeBack(costs, id), costs, renaming).result())
        .containsExactly(new Cents("x/a", 1200));
  }

  static Stream<Object[]> withoutOneResult() {
    Migration first = Migration.of(1, "cents");
    List<Cents> two = List.of(new Cents("a", 1), new Cents("b", 1));
    return Stream.of(
        new Object[] {TO_CENTS, "ArithmeticException"},
        new Object[] {first.drop(EUROS), "0 records"},
        new Object[] {first.convertEach(EUROS, CENTS, any -> two), "2 records"});
  }

  @ParameterizedTest
  @MethodSource("withoutOneResult")
  void oneThatGivesNoSingleRecordIsLeftToTheOperator(Migration migration, String cause)
      throws Exception {
    String id = shop.run(setAside(EUROS, new Euros("a", Long.MAX_VALUE)), EUROS).result();

    assertThat(shop.run(takeBack(CENTS, id), CENTS, migration))
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("migration 1 (cents)", cause, "'registrar get'", "'registrar put'")
        .doesNotContain(String.valueOf(Long.MAX_VALUE));
  }

  @Test
  void aDeletedMigrationStopsOnlyTheValuesThatNeedIt() throws Exception {
    String price = shop.run(setAside(EUROS, new Euros("a", 12)), EUROS).result();
    String owner = shop.run(setAside(OWNER, new Owner("o", "Leeds")), EUROS).result();
    shop.lead(CENTS, TO_CENTS).close();

    assertThat(shop.run(takeBack(MILLS, price), MILLS, TO_MILLS))
        .asString()
        .contains("migration 1 (cents)", "no longer has");
    assertThat(shop.run(takeBack(OWNER, owner), MILLS, TO_MILLS).result()).hasSize(1);
  }

  @Test
  void oneWithoutAStampComesBackOnlyIfItsKindWasNeverConverted() throws Exception {
    String price = shop.run(setAsideUnstamped(CENTS, new Cents("a", 12)), CENTS, TO_CENTS).result();
    String owner = shop.run(setAsideUnstamped(OWNER, new Owner("o", "")), CENTS, TO_CENTS).result();

    assertThat(shop.run(takeBack(MILLS, price), MILLS, TO_CENTS, TO_MILLS))
        .asString()
        .contains("before or after migration 1");
    assertThat(shop.run(takeBack(OWNER, owner), MILLS, TO_CENTS, TO_MILLS).result()).hasSize(1);
  }

  @Test
  void theSameBytesWithTwoMeaningsAreLeftToTheOperator() throws Exception {
    String id = shop.run(setAside(EUROS, new Euros("a", 12)), EUROS).result();
    try (Registrar leader = shop.lead(CENTS, TO_CENTS)) {
      for (int again = 0; again < 2; again++) {
        assertThat(leader.applyAndWait(setAside(CENTS, new Cents("a", 12))).result()).isEqualTo(id);
        assertThat(leader.applyAndWait(takeBack(CENTS, id)))
            .asString()
            .contains("before or after migration 1", "'registrar put'");
      }
    }
  }

  @Test
  void soTheyAreIfATakeoverSetsThemAside() throws Exception {
    String id = shop.run(setAside(EUROS, new Euros("a", 12)), EUROS).result();
    shop.run(PriceShop.put(CENTS, new Cents("a", 12)), CENTS, TO_CENTS).result();
    Migration dividing =
        Migration.of(2, "divides")
            .convert(CENTS, MILLS, it -> new Mills(it.id(), 1 / (it.amount() - 12)));
    RegistrarOptions program =
        RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
            .types(List.of(MILLS))
            .migrations(List.of(TO_CENTS, dividing))
            .setAside(List.of(CENTS.key("a")))
            .build();

    try (Registrar leader = Registrar.recover(shop.memory.open(), program)) {
      assertThat(leader.applyAndWait(takeBack(MILLS, id)))
          .asString()
          .contains("before or after migration 1");
    }
  }

  @Test
  void theSameBytesWithOneMeaningComeBack() throws Exception {
    String free = shop.run(setAside(EUROS, new Euros("a", 0)), EUROS).result();
    try (Registrar leader = shop.lead(CENTS, TO_CENTS)) {
      leader.applyAndWait(setAside(CENTS, new Cents("a", 0))).result();
      leader.applyAndWait(setAside(CENTS, new Cents("b", 12))).result();
      String twice = leader.applyAndWait(setAside(CENTS, new Cents("b", 12))).result();

      leader.applyAndWait(takeBack(CENTS, free)).result();
      assertThat(leader.applyAndWait(takeBack(CENTS, twice)).result())
          .containsExactly(new Cents("a", 0), new Cents("b", 12));
    }
  }

  @Test
  void aConversionSweepsStampsWithoutAValueAndStampsManyWithTheLongestIds() throws Exception {
    try (Registrar old = shop.lead(EUROS)) {
      old.applyAndWait(PriceShop.put(KeptForm.TYPE, new KeptForm("price/gone#0", 0))).result();
      for (int i = 0; i < 250; i++) {
        old.applyAndWait(setAside(EUROS, new Euros(i + "\"".repeat(500), 1))).result();
      }
    }

    try (Registrar next = shop.lead(CENTS, TO_CENTS)) {
      assertThat(next.registry().all(KeptForm.TYPE).map(KeptForm::id))
          .hasSize(250)
          .doesNotContain("price/gone#0");
    }
  }
}
