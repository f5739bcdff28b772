package io.registrar.leader.internal.state;

import io.registrar.internal.follow.LocalCopy;
import io.registrar.record.MasterInfo;
import io.registrar.spi.internal.MasterIds;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns while the registry's last leader names another application than this master does. */
final class OtherApplication {
  private static final Logger LOG = LoggerFactory.getLogger(OtherApplication.class);

  private final Optional<String> own;
  private final LocalCopy copy;

  /**
   * The warning as of the last {@link #logIfNew}, whose thread owns it; empty if there was none.
   */
  private Optional<String> logged = Optional.empty();

  OtherApplication(MasterInfo self, LocalCopy copy) {
    this.own = MasterIds.applicationOf(self.id());
    this.copy = copy;
  }

  /** Does not block. */
  Optional<String> warning() {
    return own.flatMap(
        name ->
            copy.last()
                .flatMap(it -> it.registry().get(MasterInfo.TYPE, MasterInfo.LEADING))
                .flatMap(leader -> MasterIds.applicationOf(leader.id()))
                .filter(other -> !other.equals(name))
                .map(other -> words(name, other)));
  }

  /** Logs the warning if it has changed. One thread calls this periodically. */
  void logIfNew() {
    Optional<String> now = warning();
    if (!now.equals(logged)) {
      now.ifPresent(LOG::warn);
    }
    logged = now;
  }

  private static String words(String own, String other) {
    return "this master belongs to the application '"
        + own
        + "', but its registry's leader belongs to '"
        + other
        + "', so the two act as one cluster. To separate them, give one a registry of its own:"
        + " registrar.name in Spring Boot, or else ElectorBuilder.name. A new name is an empty"
        + " registry; 'registrar snapshot save' and 'restore' take records along. If they share it"
        + " on purpose, give both the same registrar.application";
  }
}
