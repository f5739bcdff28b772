package io.registrar.server.master;

import io.registrar.Witness;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.state.ProgramInfo;
import io.registrar.internal.base.library.LibraryVersion;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.server.master.flag.MasterFlags;
import jakarta.inject.Inject;
import java.net.URI;
import java.nio.file.Path;

/** Sets the elector up from the flags. */
final class LeaderStartup {
  private final MasterFlags flags;

  @Inject
  LeaderStartup(MasterFlags flags) {
    this.flags = flags;
  }

  /**
   * @param directory the locked work directory
   * @param address the advertised address
   */
  ElectorBuilder elector(StorageSource storage, Path directory, URI address) {
    String name = flags.storage().name();
    ElectorBuilder builder =
        LeaderElector.on(name, directory, storage)
            .hostname(flags.admin().listen().hostname().orElseGet(ProgramInfo::hostname))
            .address(address.toString())
            .version(LibraryVersion.TEXT)
            // one file, whatever the registry's name
            .options(options -> options.witness(Witness.in(directory, name)));
    flags.elector().applyTo(builder);
    // Staying up is of use only if the port takes the repair.
    return flags.admin().repairs() == AdminSettings.Repairs.ALLOWED
        ? builder
        : builder.endIfUnreadable();
  }
}
