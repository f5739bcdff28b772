package io.registrar.tck;

import io.registrar.tck.fault.Deadline;
import io.registrar.tck.network.HookFailed;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Counts the restarts that really happen, by an idle connection that the engine's death must end.
 * That connection is made long before each restart, so that the engine has accepted it by then.
 */
final class WatchedEngine implements Faults.RestartableEngine {
  /** A forwarder, such as a container's, passes the end of a connection on a little later. */
  private static final Duration PASSED_ON = Deadline.scaled(Duration.ofMillis(100));

  private static final Duration CONNECT = Deadline.scaled(Duration.ofSeconds(5));

  private final Faults.RestartableEngine engine;
  private Socket idle = new Socket();
  private int asked;
  private int seen;

  WatchedEngine(Faults.RestartableEngine engine) {
    this.engine = engine;
  }

  @Override
  public synchronized StorageTarget target(Path directory) throws Exception {
    StorageTarget target = engine.target(directory);
    connectUnlessOpen();
    return target;
  }

  @Override
  public InetSocketAddress address() {
    return engine.address();
  }

  @Override
  public synchronized void restart() throws Exception {
    // An engine may drop a connection that stays silent, which is no restart.
    connectUnlessOpen();
    engine.restart();
    countRestart();
    connectUnlessOpen();
  }

  /**
   * Fails if no restart has happened. A pooler or gateway may keep its clients' connections while
   * the engine dies, so one more restart is then watched through a storage.
   *
   * @return the counts, for the report
   */
  synchronized String mustHaveRestarted(StorageTarget target) throws Exception {
    if (asked > 0 && seen == 0) {
      connectUnlessOpen();
      boolean disturbed = RestartProbe.disturbsReads(engine, target);
      countRestart();
      if (seen == 0 && !disturbed) {
        throw new HookFailed(
            "withRestart",
            "did not restart the engine: a connection to "
                + address()
                + " outlived "
                + asked
                + " calls of restart(), and reads went on undisturbed; restart() must kill the"
                + " engine that listens at address(), and start it again");
      } else if (seen == 0) {
        return asked + " restarts, which ended no connection but disturbed reads";
      }
    }
    return seen + " of " + asked + " restarts ended the engine's connections";
  }

  @Override
  public void close() throws IOException {
    try (engine) {
      idle.close();
    }
  }

  private void countRestart() throws IOException {
    asked++;
    seen += endsWithin(PASSED_ON) ? 1 : 0;
  }

  private void connectUnlessOpen() throws IOException {
    if (endsWithin(Duration.ofMillis(1))) {
      idle.close();
      idle = new Socket();
      try {
        idle.connect(engine.address(), (int) CONNECT.toMillis());
      } catch (IOException down) {
        // An unreachable engine is no sign of a skipped restart. The trials report any failure.
        idle.close();
      }
    }
  }

  /**
   * Returns whether the idle connection closes in time. Discards any greeting and sends nothing,
   * because unexpected bytes could make the engine disconnect.
   */
  private boolean endsWithin(Duration time) throws IOException {
    try {
      idle.setSoTimeout((int) Math.max(1, time.toMillis()));
      byte[] sent = new byte[1 << 16];
      for (int reads = 0; reads < 16; reads++) {
        if (idle.getInputStream().read(sent) < 0) {
          return true;
        }
      }
      return false;
    } catch (SocketTimeoutException open) {
      return false;
    } catch (SocketException resetOrNeverMade) {
      return true;
    }
  }
}
