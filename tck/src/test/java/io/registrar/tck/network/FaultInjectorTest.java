package io.registrar.tck.network;

import static io.registrar.tck.fault.Direction.TO_CLIENT;
import static io.registrar.tck.fault.Direction.TO_SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.network.FaultInjector.Action;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultInjectorTest {
  @Test
  void exchangesAreCountedOverAllConnections() {
    FaultInjector injector = armed(2, 0, Fate.REQUEST_LOST);
    assertThat(exchange(injector, "a")).containsExactly(Action.PASS, Action.PASS);
    assertThat(injector.decide("b", TO_SERVER, 1)).isEqualTo(Action.INJECT);
    assertThat(exchange(injector, "c")).containsExactly(Action.PASS, Action.PASS);
    assertThat(injector.disarm()).isTrue();
  }

  @Test
  void theFaultHitsTheReplyOnTheConnectionOfItsRequest() {
    FaultInjector injector = armed(1, 0, Fate.REPLY_LOST);
    assertThat(injector.decide("a", TO_SERVER, 1)).isEqualTo(Action.PASS);
    assertThat(exchange(injector, "pings")).containsExactly(Action.PASS, Action.PASS);
    assertThat(injector.decide("a", TO_CLIENT, 1)).isEqualTo(Action.INJECT);
  }

  @Test
  void whatComesUnaskedAndEachPartOfAStreamIsAnExchange() {
    FaultInjector injector = armed(2, 0, Fate.REPLY_TORN);
    assertThat(injector.decide("watch", TO_CLIENT, FaultInjector.STREAM_BYTES))
        .isEqualTo(Action.PASS);
    assertThat(injector.decide("watch", TO_CLIENT, 1)).isEqualTo(Action.INJECT);
  }

  @Test
  void aSecondPartMeetsTheRecovery() {
    FaultInjector overtaken = armed(1, 2, Fate.REQUEST_OVERTAKEN);
    assertThat(overtaken.decide("a", TO_SERVER, 1)).isEqualTo(Action.INJECT);
    assertThat(exchange(overtaken, "b")).containsExactly(Action.PASS, Action.PASS);
    assertThat(exchange(overtaken, "b")).containsExactly(Action.LAND_FIRST, Action.PASS);
    FaultInjector twice = armed(1, 1, Fate.TWO_REPLIES_LOST);
    assertThat(exchange(twice, "a")).containsExactly(Action.PASS, Action.INJECT);
    assertThat(twice.lacksItsSecondPart()).isTrue();
    assertThat(exchange(twice, "b")).containsExactly(Action.PASS, Action.LOSE);
    assertThat(twice.lacksItsSecondPart()).isFalse();
    assertThat(overtaken.lacksItsSecondPart()).isFalse();
  }

  @Test
  void aLargeRequestCountsOnceAmongWholeRequests() {
    FaultInjector injector = FaultInjector.atRequest(2, Fate.LATE_IN_AN_OUTAGE);
    injector.arm();
    assertThat(injector.decide("a", TO_SERVER, FaultInjector.STREAM_BYTES)).isEqualTo(Action.PASS);
    assertThat(exchange(injector, "a")).containsExactly(Action.PASS, Action.PASS);
    assertThat(injector.decide("a", TO_SERVER, 1)).isEqualTo(Action.INJECT);
  }

  private static FaultInjector armed(int number, int later, Fate fault) {
    FaultInjector injector = new FaultInjector(new Exchange(number, number, later), fault);
    injector.arm();
    return injector;
  }

  private static List<Action> exchange(FaultInjector injector, String connection) {
    return List.of(
        injector.decide(connection, TO_SERVER, 1), injector.decide(connection, TO_CLIENT, 1));
  }
}
