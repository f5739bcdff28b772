package io.registrar.tck.network;

import static io.registrar.tck.fault.Direction.TO_CLIENT;
import static io.registrar.tck.fault.Direction.TO_SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.network.Ambush.Order;
import java.util.List;
import org.junit.jupiter.api.Test;

class AmbushTest {
  @Test
  void exchangesAreCountedOverAllConnections() {
    Ambush ambush = armed(2, 0, Fate.REQUEST_LOST);
    assertThat(exchange(ambush, "a")).containsExactly(Order.PASS, Order.PASS);
    assertThat(ambush.meet("b", TO_SERVER, 1)).isEqualTo(Order.STRIKE);
    assertThat(exchange(ambush, "c")).containsExactly(Order.PASS, Order.PASS);
    assertThat(ambush.disarm()).isTrue();
  }

  @Test
  void theReplyIsStruckOnTheConnectionOfItsRequest() {
    Ambush ambush = armed(1, 0, Fate.REPLY_LOST);
    assertThat(ambush.meet("a", TO_SERVER, 1)).isEqualTo(Order.PASS);
    assertThat(exchange(ambush, "pings")).containsExactly(Order.PASS, Order.PASS);
    assertThat(ambush.meet("a", TO_CLIENT, 1)).isEqualTo(Order.STRIKE);
  }

  @Test
  void whatComesUnaskedAndEachPartOfAStreamIsAnExchange() {
    Ambush ambush = armed(2, 0, Fate.REPLY_TORN);
    assertThat(ambush.meet("watch", TO_CLIENT, Ambush.STREAM_BYTES)).isEqualTo(Order.PASS);
    assertThat(ambush.meet("watch", TO_CLIENT, 1)).isEqualTo(Order.STRIKE);
  }

  @Test
  void aSecondPartMeetsTheRecovery() {
    Ambush overtaken = armed(1, 2, Fate.REQUEST_OVERTAKEN);
    assertThat(overtaken.meet("a", TO_SERVER, 1)).isEqualTo(Order.STRIKE);
    assertThat(exchange(overtaken, "b")).containsExactly(Order.PASS, Order.PASS);
    assertThat(exchange(overtaken, "b")).containsExactly(Order.LAND_FIRST, Order.PASS);
    Ambush twice = armed(1, 1, Fate.TWO_REPLIES_LOST);
    assertThat(exchange(twice, "a")).containsExactly(Order.PASS, Order.STRIKE);
    assertThat(exchange(twice, "b")).containsExactly(Order.PASS, Order.LOSE);
  }

  private static Ambush armed(int number, int later, Fate fate) {
    Ambush ambush = new Ambush(new Exchange(number, number, later), fate);
    ambush.arm();
    return ambush;
  }

  private static List<Order> exchange(Ambush ambush, String connection) {
    return List.of(ambush.meet(connection, TO_SERVER, 1), ambush.meet(connection, TO_CLIENT, 1));
  }
}
