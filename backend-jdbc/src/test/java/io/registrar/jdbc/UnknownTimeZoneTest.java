package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.IncompatibleException;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("changes the JVM's time zone")
class UnknownTimeZoneTest {
  @Test
  void theRefusalSaysWhatToSet() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    TimeZone before = TimeZone.getDefault();
    TimeZone.setDefault(new SimpleTimeZone(0, "Asia/Nowhere"));
    try {
      assertThatThrownBy(database::open)
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContainingAll("Asia/Nowhere", "-Duser.timezone=UTC");
    } finally {
      TimeZone.setDefault(before);
    }
  }
}
