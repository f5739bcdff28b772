package io.registrar.tck;

import org.junit.jupiter.api.Tag;

/** The ordinary build runs {@link AFifthOfCallsIsUnavailableTckTest}, which also fails commits. */
@Tag("long")
class AFifthOfCommitsIsUnavailableTckTest extends OddTck {
  AFifthOfCommitsIsUnavailableTckTest() {
    super(OddStorages.AFifthOfCommitsIsUnavailable.class);
  }
}
