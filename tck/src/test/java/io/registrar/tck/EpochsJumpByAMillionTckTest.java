package io.registrar.tck;

import org.junit.jupiter.api.Tag;

@Tag("long")
class EpochsJumpByAMillionTckTest extends OddTck {
  EpochsJumpByAMillionTckTest() {
    super(OddStorages.EpochsJumpByAMillion.class);
  }
}
