package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ElectionWarmUpTest {
  @Test
  void eachOfThreeReplicasLeadsAndCommits() {
    assertThat(new ElectionWarmUp().run()).isEqualTo(3);
  }
}
