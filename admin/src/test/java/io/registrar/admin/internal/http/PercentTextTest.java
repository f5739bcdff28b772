package io.registrar.admin.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PercentTextTest {
  @Test
  void anAddressInAHeaderIsAsciiAndMeansTheSame() {
    assertThat(PercentText.ofHeader("/agents/J\u00f6rg%20\u5cf6?id=a%2Fb"))
        .isEqualTo("/agents/J%C3%B6rg%20%E5%B3%B6?id=a%2Fb");
  }
}
