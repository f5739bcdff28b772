package io.registrar.log.internal;

import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.port.LogClient;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.OfflineLog;
import io.registrar.log.internal.port.StateMachine;
import io.registrar.log.internal.runtime.LogFiles;
import io.registrar.log.internal.runtime.RunningMember;
import io.registrar.log.internal.transport.SocketLogClient;
import io.registrar.log.net.Security;
import io.registrar.log.node.LogOptions;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the implementations of {@link io.registrar.log.internal.port}. */
public final class Logs {
  private Logs() {}

  /**
   * Opens a member. Its state machine is given all that the log holds and learns.
   *
   * @throws IOException the directory cannot be written or is in use, the address is taken, or a
   *     file is of another format; the message says which. Nothing is left open
   */
  public static LogMember openMember(
      LogOptions options, StateMachine stateMachine, ClientHandler clients) throws IOException {
    return RunningMember.open(options, stateMachine, clients);
  }

  /**
   * Makes a client, which connects to nobody yet.
   *
   * @throws IOException the certificate, key or authority cannot be used; says why
   */
  public static LogClient openClient(Security security) throws IOException {
    return SocketLogClient.open(security);
  }

  /** The log in a directory, for tools that work while its member is stopped. */
  public static OfflineLog offline(Path directory) {
    return new LogFiles(directory);
  }
}
