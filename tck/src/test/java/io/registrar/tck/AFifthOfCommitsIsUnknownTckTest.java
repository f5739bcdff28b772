package io.registrar.tck;

import org.junit.jupiter.api.Tag;

@Tag("long")
class AFifthOfCommitsIsUnknownTckTest extends OddTck {
  AFifthOfCommitsIsUnknownTckTest() {
    super(OddStorages.AFifthOfCommitsIsUnknown.class);
  }
}
