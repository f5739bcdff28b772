package io.registrar.tck.wire;

import io.registrar.spi.support.Deadline;
import io.registrar.tck.wire.WireMessage.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/** A client with one {@link ClientMistake}, which cannot resolve a commit by a compacted log. */
final class MistakenClient extends WireClient {
  /** Holds the version up to which the log counts as compacted. */
  private static final String COMPACTED = "compacted";

  private static final String LOG = "log/";

  private final ClientMistake mistake;
  private final AtomicBoolean closing = new AtomicBoolean();
  private volatile boolean lostAWrite;

  MistakenClient(InetSocketAddress server, String space, ClientMistake mistake) {
    super(server, space);
    this.mistake = mistake;
  }

  void compact(Deadline end) throws IOException {
    long version = versionIn(get(WireMessage.LATEST, end, WireLayout.HEAD));
    write(Map.of(), Map.of(COMPACTED, Long.toString(version)), end);
  }

  void resetGuard(Deadline end) throws IOException {
    Reply reply = get(WireMessage.LATEST, end, WireLayout.HEAD);
    String head = reply.value(WireLayout.HEAD);
    String log = WireLayout.logKey(versionIn(reply) - 1);
    String entry = get(WireMessage.LATEST, end, log).value(log);
    if (!entry.isEmpty()) {
      write(Map.of(WireLayout.HEAD, head), Map.of(WireLayout.HEAD, entry.split(" ", 2)[1]), end);
    }
  }

  @Override
  void close() {
    if (mistake == ClientMistake.SAYS_GOODBYE_WITHOUT_A_TIMEOUT && !closing.getAndSet(true)) {
      try {
        get(WireMessage.LATEST, Deadline.after(Duration.ofSeconds(20)), WireLayout.HEAD);
      } catch (IOException e) {
        LoggerFactory.getLogger(MistakenClient.class).debug("the goodbye has failed", e);
      }
    }
    super.close();
  }

  @Override
  Reply get(long revision, Deadline end, String... keys) throws IOException {
    return lostAWrite && keys[0].startsWith(LOG)
        ? resolve(keys[0], end)
        : super.get(revision, end, keys);
  }

  @Override
  Reply ask(WireMessage request, Deadline end) throws IOException {
    if (mistake == ClientMistake.SHARES_ONE_LOCK) {
      synchronized (this) {
        return super.ask(request, end);
      }
    }
    try {
      return super.ask(request, anewIf(ClientMistake.TIMES_EACH_STEP, end));
    } catch (IOException e) {
      if (request instanceof WireMessage.Write) {
        lostAWrite = true;
      } else if (mistake == ClientMistake.TIMES_EACH_ATTEMPT) {
        return super.ask(request, Deadline.after(end.length()));
      }
      throw e;
    }
  }

  private Reply resolve(String entry, Deadline end) throws IOException {
    Deadline own = anewIf(ClientMistake.RESOLVES_WITH_A_NEW_TIMEOUT, end);
    Reply reply = super.get(WireMessage.LATEST, own, entry, COMPACTED, WireLayout.HEAD);
    long compacted = WireLayout.number(reply.value(COMPACTED));
    if (Long.parseLong(entry.substring(LOG.length())) < compacted) {
      if (mistake != ClientMistake.TRUSTS_A_COMPACTED_LOG || versionIn(reply) == compacted) {
        throw new IOException("the log is compacted up to version " + compacted);
      }
      reply.values().put(entry, WireMessage.ABSENT);
    }
    return reply;
  }

  private Deadline anewIf(ClientMistake made, Deadline end) {
    return mistake == made ? Deadline.after(end.length()) : end;
  }

  private static long versionIn(Reply reply) {
    return WireLayout.Head.parse(reply.value(WireLayout.HEAD)).version();
  }
}
