package io.registrar.example.master;

import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.admin.internal.state.ProgramInfo;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.leader.LeaderOptions;
import io.registrar.record.MasterInfo;
import jakarta.inject.Inject;
import java.net.URI;
import java.nio.file.Path;
import java.util.UUID;

/** Builds the elector's options from the flags. */
final class LeaderStartup {
  private final MasterFlags flags;

  @Inject
  LeaderStartup(MasterFlags flags) {
    this.flags = flags;
  }

  /**
   * The options for this process, with a fresh master id.
   *
   * @param directory the locked work directory
   * @param address the advertised address
   */
  LeaderOptions options(Path directory, URI address) {
    MasterInfo self =
        new MasterInfo(
            UUID.randomUUID().toString(),
            flags.admin().listen().hostname().orElseGet(ProgramInfo::hostname),
            address.toString(),
            ProgramInfo.version());
    RegistrarOptions options =
        RegistrarOptions.leading(self)
            .fetchTimeout(flags.fetchTimeout())
            .storeTimeout(flags.storeTimeout())
            .queueCapacity(flags.queueCapacity())
            .setAside(flags.setAside())
            .decisionsKept(flags.decisionsKept())
            .witness(Witness.in(directory, flags.storage().name()))
            .build();
    return LeaderOptions.of(options)
        .afterLostLead(flags.election().afterLostLead())
        .copyAge(flags.election().copyAge());
  }
}
