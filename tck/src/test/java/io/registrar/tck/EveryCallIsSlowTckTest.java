package io.registrar.tck;

import org.junit.jupiter.api.Tag;

@Tag("long")
class EveryCallIsSlowTckTest extends OddTck {
  EveryCallIsSlowTckTest() {
    super(OddStorages.EveryCallIsSlow.class);
  }
}
