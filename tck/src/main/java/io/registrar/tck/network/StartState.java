package io.registrar.tck.network;

/** The second list: the state in which a call finds its storage. */
enum StartState {
  USUAL("as usual"),
  NEVER_OPENED("nobody has opened the registry before"),
  CONNECTIONS_CUT("its idle connections have just been cut"),
  WAITING("the feed has caught up, and waits"),
  UNKNOWN_ARRIVED("its last commit has an unknown outcome, and has arrived"),
  UNKNOWN_ON_ITS_WAY("its last commit has an unknown outcome, and is still on its way");

  private final String words;

  StartState(String words) {
    this.words = words;
  }

  boolean fits(SpiCall call) {
    boolean used = call != SpiCall.OPEN && call != SpiCall.FIRST_ACQUIRE;
    return switch (this) {
      case USUAL -> true;
      case NEVER_OPENED -> call == SpiCall.OPEN;
      case CONNECTIONS_CUT -> used && (!call.isOfAnElection() || call == SpiCall.CAMPAIGN);
      case WAITING -> call.isALiveFeed();
      case UNKNOWN_ARRIVED, UNKNOWN_ON_ITS_WAY -> used && !call.isOfAnElection();
    };
  }

  boolean followsAnUnknownOutcome() {
    return this == UNKNOWN_ARRIVED || this == UNKNOWN_ON_ITS_WAY;
  }

  /** Whether the call does other work than usual here, so that its exchanges need counting. */
  boolean changesExchangesOf(SpiCall call) {
    return this == NEVER_OPENED
        || this == WAITING
        || (followsAnUnknownOutcome() && call == SpiCall.SESSION_CLOSE);
  }

  @Override
  public String toString() {
    return words;
  }
}
