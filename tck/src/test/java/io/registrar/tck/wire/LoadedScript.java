package io.registrar.tck.wire;

import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Stands for something that a client loads into the engine's memory, and that its calls need. */
record LoadedScript(WireClient scripts, String name) {
  void load(Deadline end) throws IOException {
    scripts.write(Map.of(), Map.of(name, "loaded"), end);
  }

  /** Fails if the script is gone. This is the bug: a correct client would reload it. */
  void require() throws UnavailableException {
    Deadline end = Deadline.after(Duration.ofSeconds(1));
    try {
      if (scripts.get(WireMessage.LATEST, end, name).value(name).equals(WireMessage.ABSENT)) {
        throw new UnavailableException("the server does not know the script " + name);
      }
    } catch (IOException e) {
      throw scripts.unavailable("running a script", end, e);
    }
  }
}
