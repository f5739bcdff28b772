package io.registrar.tck;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class AFifthOfCallsIsUnavailableTckTest extends OddTck {
  AFifthOfCallsIsUnavailableTckTest() {
    super(OddStorages.AFifthOfCallsIsUnavailable.class);
  }
}
