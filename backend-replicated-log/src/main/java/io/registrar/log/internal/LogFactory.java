package io.registrar.log.internal;

import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.port.LogClient;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.LogPaths;
import io.registrar.log.internal.port.OfflineLog;
import io.registrar.log.internal.port.StateMachine;
import io.registrar.log.internal.runtime.RememberedVoters;
import io.registrar.log.internal.runtime.RunningMember;
import io.registrar.log.internal.runtime.offline.FoundingPermission;
import io.registrar.log.internal.runtime.offline.LogFiles;
import io.registrar.log.internal.runtime.offline.UnusedLog;
import io.registrar.log.internal.transport.client.SocketLogClient;
import io.registrar.log.net.Security;
import io.registrar.log.node.LogOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** Opens the implementations of {@link io.registrar.log.internal.port}. */
public final class LogFactory {
  private LogFactory() {}

  /**
   * Opens a member, and applies all stored and newly learned entries to the state machine.
   *
   * @param registry the registry's name, which a member without a log compares with its peers'
   * @param spelling how messages name an option of the storage
   * @throws IOException if the directory is unwritable or in use, the address is taken, or a file
   *     has another format; the message says which. Nothing is left open
   */
  public static LogMember openMember(
      LogOptions options,
      String registry,
      StateMachine stateMachine,
      ClientHandler clients,
      UnaryOperator<String> spelling)
      throws IOException {
    return RunningMember.open(options, registry, stateMachine, clients, spelling);
  }

  /**
   * Creates a client without connecting.
   *
   * @throws IOException if the certificate, key or authority is unusable; the message says why
   */
  public static LogClient openClient(Security security) throws IOException {
    return SocketLogClient.open(security);
  }

  /** How many voters this member's log had when it last ran; 0 if that is not known. */
  public static int rememberedVoters(LogOptions options) throws IOException {
    return RememberedVoters.count(options);
  }

  /** Renames a stopped member's log if it has one member and no commit, so that it can join. */
  public static void setAsideIfUnused(LogOptions options) throws IOException {
    UnusedLog.setAside(options);
  }

  /**
   * Lets a stopped member without a log found one.
   *
   * @throws IOException if it runs, or has or had a log
   */
  public static void permitFounding(LogPaths paths) throws IOException {
    FoundingPermission.grant(paths);
  }

  /** The log in a directory, for tools that work while its member is stopped. */
  public static OfflineLog offline(Path directory) {
    return new LogFiles(directory);
  }
}
