package io.registrar.leader;

import io.registrar.RegistrarOptions;
import io.registrar.leader.internal.state.ElectorSettings;
import io.registrar.leader.internal.term.LateRuns;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * [For embedders] How a master stands by and leads; see {@link #of} for the defaults. Immutable.
 *
 * @deprecated {@link LeaderElector#on} has each of these settings
 */
@Deprecated
public final class LeaderOptions {
  private final RegistrarOptions registrar;
  private final AfterLostLead afterLostLead;
  private final Duration copyAge;
  private final Duration patience;
  private final CompletableFuture<String> address;

  private LeaderOptions(
      RegistrarOptions registrar,
      AfterLostLead afterLostLead,
      Duration copyAge,
      Duration patience,
      CompletableFuture<String> address) {
    this.registrar = registrar;
    this.afterLostLead = afterLostLead;
    this.copyAge = copyAge;
    this.patience = patience;
    this.address = address;
  }

  /**
   * The defaults: return to standby after losing leadership, a maximum copy age of 5 seconds, and a
   * patience of 5 seconds.
   *
   * @param registrar the options to lead with. The master's id must be unique to the process, and
   *     its address is where clients are redirected to. With a witness, an empty or rolled-back
   *     storage is refused
   */
  public static LeaderOptions of(RegistrarOptions registrar) {
    var address = CompletableFuture.completedFuture(registrar.master().address());
    return new LeaderOptions(
        registrar,
        AfterLostLead.STANDBY,
        ElectorSettings.COPY_AGE,
        ElectorSettings.DEFAULT_PATIENCE,
        address);
  }

  /** What this master does after losing leadership. */
  public LeaderOptions afterLostLead(AfterLostLead choice) {
    return new LeaderOptions(registrar, choice, copyAge, patience, address);
  }

  /** The maximum age of a standby's copy of the records; zero or more. */
  public LeaderOptions copyAge(Duration most) {
    return new LeaderOptions(
        registrar,
        afterLostLead,
        ElectorSettings.notNegative(most, "copy's age"),
        patience,
        address);
  }

  /**
   * Bounds the time in which a leader on a busy machine may regain its lease; zero or more. That
   * time is ten times this master's longest recent scheduling delay, so it is negligible on an idle
   * machine. A leader whose lease expires keeps leading for that long while it tries to regain it.
   * If the time is a second or more, a standby waits as long for a silent leader. Fencing is
   * unaffected.
   */
  public LeaderOptions patience(Duration most) {
    return new LeaderOptions(
        registrar, afterLostLead, copyAge, ElectorSettings.notNegative(most, "patience"), address);
  }

  /**
   * The elector opens nothing until it has the master's address. For a framework that needs the
   * elector before its server has a port.
   */
  public LeaderOptions awaiting(CompletableFuture<String> listening) {
    return new LeaderOptions(registrar, afterLostLead, copyAge, patience, listening);
  }

  ElectorSettings settings() {
    return new ElectorSettings(
        registrar,
        afterLostLead,
        copyAge,
        patience,
        address,
        false,
        false,
        Optional.empty(),
        LateRuns.LIMIT);
  }
}
