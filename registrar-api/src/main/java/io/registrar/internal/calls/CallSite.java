package io.registrar.internal.calls;

/** Whose code a call runs. */
public enum CallSite {
  OPERATION("an operation"),
  CALLBACK("a callback on an outcome"),
  OBSERVER("a RegistrarObserver"),
  CODEC("the decoding of a record"),
  STAMP("the stamp function or codec of an expiring type"),
  ON_EXPIRY("an operation on expiry"),
  LEADER_LISTENER("the LeaderListener"),
  PERIODIC_TASK("the leader's periodic task"),
  FAILOVER_LISTENER("the FailoverListener"),
  WATCH_LISTENER("a watch's listener"),
  STORAGE("the storage"),
  ELECTION("the election"),
  DIAGNOSIS("the storage's deletedFile or whyLost"),
  WITNESS("the witness's disk"),
  LAST_COPY("a move's last copy");

  private final String words;

  CallSite(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }
}
