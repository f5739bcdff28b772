package io.registrar.zookeeper.internal.election;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Reports;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest renewal of a {@link SessionLease} that this client has seen. The election's parent
 * node holds it as {@code MILLISECONDS UUID}: the leader's session timeout, and an id of its lease.
 * Any other value means that there is no lease to wait for. Thread-safe.
 */
public final class LastRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(LastRenewal.class);
  private static final Pattern VALUE = Pattern.compile("([0-9]{1,9}) [-0-9a-f]{36}");

  private final EnsembleClient ensemble;
  private final String election;
  private final AtomicReference<Deadline> logged = new AtomicReference<>();
  private volatile Optional<String> ownEnded = Optional.empty();

  @GuardedBy("this")
  private long zxid = -1;

  @GuardedBy("this")
  private Deadline over = Deadline.after(Duration.ZERO);

  public LastRenewal(EnsembleClient ensemble, String election) {
    this.ensemble = ensemble;
    this.election = election;
  }

  /** The value that each renewal of a new lease writes. */
  public static String newValue(Duration timeout) {
    return timeout.toMillis() + " " + UUID.randomUUID();
  }

  /** Reads the value without waiting. After a failure, the next read only counts from later. */
  void refresh() {
    if (ensemble.handle().isPresent()) {
      ensemble
          .send(List.of(Op.getData(election)))
          .thenAccept(read -> read.data(0).ifPresent(this::note));
    }
  }

  /** Reads the value, and returns when its lease has surely ended. */
  public Deadline read(Deadline deadline) throws NoAnswerException {
    MultiResponse read =
        EnsembleClient.await(ensemble.send(List.of(Op.getData(election))), deadline);
    Deadline end =
        note(read.data(0).orElseThrow(() -> NoAnswerException.of(read.error(0).orElseThrow())));
    if (!end.hasPassed() && logged.getAndSet(end) != end) {
      int millis = end.timeoutMillis();
      Reports.add(
          () ->
              LOG.info(
                  "this master is next to lead, but waits up to {} ms: the last leader did not resign, so its"
                      + " lease in {} may still run",
                  millis,
                  election));
    }
    return end;
  }

  /** A lease of this client has ended. From now on, a read that finds its value clears it. */
  void ended(String value) {
    ownEnded = Optional.of(value);
    refresh();
  }

  private Deadline note(OpResult.GetDataResult node) {
    String value = new String(node.getData(), UTF_8);
    if (ownEnded.equals(Optional.of(value))) {
      ensemble.send(List.of(Op.setData(election, new byte[0], node.getStat().getVersion())));
      return Deadline.after(Duration.ZERO);
    }
    Matcher lease = VALUE.matcher(value);
    synchronized (this) {
      if (node.getStat().getMzxid() != zxid) {
        zxid = node.getStat().getMzxid();
        over =
            Deadline.after(Duration.ofMillis(lease.matches() ? Long.parseLong(lease.group(1)) : 0));
      }
      return over;
    }
  }
}
