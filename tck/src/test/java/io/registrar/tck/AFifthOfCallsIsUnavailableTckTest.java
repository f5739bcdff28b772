package io.registrar.tck;

import org.junit.jupiter.api.Tag;

@Tag("release")
class AFifthOfCallsIsUnavailableTckTest extends OddTck {
  AFifthOfCallsIsUnavailableTckTest() {
    super(OddStorages.AFifthOfCallsIsUnavailable.class);
  }
}
