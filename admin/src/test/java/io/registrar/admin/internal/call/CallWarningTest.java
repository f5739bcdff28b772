package io.registrar.admin.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallWarningTest {
  private static final long PATIENCE = CallWarning.PATIENCE.toNanos();

  private final CallWarning warning = new CallWarning();

  @Test
  void onlyALastingSilenceOfOneLeaderIsShown() {
    warning.probed("a", "silent", 0);
    warning.probed("a", "silent", PATIENCE - 1);
    assertThat(warning.text()).isEmpty();
    warning.probed("b", "starting", PATIENCE);
    assertThat(warning.text()).isEmpty();
    warning.probed("b", "silent", 2 * PATIENCE);
    assertThat(warning.text()).contains("this master cannot call the leader: silent");
    warning.probed("b", "", 3 * PATIENCE);
    warning.probed("b", "silent", 4 * PATIENCE);
    assertThat(warning.text()).isEmpty();
  }
}
