package io.registrar.internal.elector.crash;

import io.registrar.Registrar;
import io.registrar.internal.base.net.OwnNameAddress;
import io.registrar.internal.base.net.ThisMachine;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.record.Records;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One elector's crash detection: its own port, and a monitor of the port of any other leader. Both
 * outlive terms and storages. Thread-safe.
 *
 * <p>The leader publishes its port in a {@link PortRecord}, and a standby holds a connection to it.
 * {@link Suspicion} says when the connection's end counts as a crash. The standby then reads the
 * lease, waits, and ends exactly that leadership unless it was renewed meanwhile, which {@link
 * Renewals} sees to if the leader lives. On SQL, a renewal moves the lease's expiry, and the
 * deposal has the lease expire if its term and expiry are unchanged. On ZooKeeper, a renewal raises
 * the version of the node {@code election}, and the deposal deletes the leader's node if that
 * version is unchanged.
 */
public final class CrashDetection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CrashDetection.class);

  private final LeaderPort port;
  private final PortRecord own;
  private final CrashMonitor monitor;
  private final Supplier<Optional<Election>> election;

  /** The election in which this master won the leadership that its port announces. */
  private volatile Optional<Election> offeredIn = Optional.empty();

  private CrashDetection(
      LeaderPort port,
      PortRecord own,
      CrashMonitor monitor,
      Supplier<Optional<Election>> election) {
    this.port = port;
    this.own = own;
    this.monitor = monitor;
    this.election = election;
  }

  /**
   * Listens at once, so that a wrong address stops the start and not a takeover.
   *
   * @param master this master's id
   * @param copy the records as far as this master has them; does not block
   * @param election that of the storage which is open now
   * @throws UncheckedIOException if it cannot listen there
   */
  public static CrashDetection start(
      CrashAddress address,
      String master,
      Supplier<Optional<Records>> copy,
      Supplier<Optional<Election>> election) {
    LeaderPort port = listen(address.listen());
    String advertised = address.advertised(port.address()).toString();
    LOG.info(
        "crash detection listens at {}; standbys will connect to {}",
        HostAndPort.of(port.address()),
        advertised);
    if (OwnNameAddress.is(port.address().getAddress())) {
      LOG.warn(
          "crash detection listens at {}; standbys elsewhere will wait for the lease, so give the"
              + " address of a network interface in place of {}",
          OwnNameAddress.EXPLAINED,
          address.listen().host());
    }
    PortRecord own = new PortRecord(PortRecord.FORMAT, master, advertised);
    CrashMonitor monitor =
        new CrashMonitor(
            () -> copy.get().flatMap(PortRecord::ofLeader).filter(it -> !it.equals(own)), election);
    Runnable rehearsal = new SurvivingTask(own::rehearse);
    Runnable watch = SurvivingTask.loop(monitor);
    Daemons.start(
        "leader-crash-watch",
        () -> {
          rehearsal.run();
          watch.run();
        });
    return new CrashDetection(port, own, monitor, election);
  }

  private static LeaderPort listen(HostAndPort address) {
    String remedy =
        "give an address of this machine, and a port that nothing else uses or 0 for any";
    try {
      InetSocketAddress found = address.lookUp();
      if (ThisMachine.lacks(found.getAddress())) { // some systems bind it all the same
        remedy = ThisMachine.LACKS_ADDRESS + ". Correct it, or start once the network is up";
      }
      return LeaderPort.open(found);
    } catch (IOException | UnsupportedAddressTypeException e) {
      throw new UncheckedIOException(
          "crash detection cannot listen at " + address + " (" + e + "); " + remedy,
          e instanceof IOException cause ? cause : new IOException(e));
    }
  }

  /**
   * Announces this leadership on the port, replacing any earlier one, so that standbys can end it
   * after a crash. Does not block or throw.
   */
  public void offer(Election wonIn, Leadership won) {
    Optional<LeaderPort.Offer> offer =
        greeting(wonIn, won).map(told -> new LeaderPort.Offer(told, () -> wonIn.renew(won)));
    offeredIn = offer.map(any -> wonIn);
    port.offer(offer);
  }

  private Optional<PortGreeting> greeting(Election wonIn, Leadership won) {
    try {
      return wonIn
          .identify(won)
          .map(identity -> new PortGreeting(own.master(), identity))
          .filter(PortGreeting::isWellFormed);
    } catch (RuntimeException e) { // throwing would leak the lease that was just won
      Reports.add(() -> LOG.warn("the election has failed to identify its leadership", e));
      return Optional.empty();
    }
  }

  /** Tells standbys where the port is, as a term begins. Does not block. */
  public void publish(Registrar registrar) {
    if (offeredIn.isPresent() && offeredIn.equals(election.get())) {
      own.publish(registrar);
    } else { // this is no error: the registry may be moving to or from a storage that supports it
      PortRecord.withdraw(registrar); // or standbys would trust a record that a move has copied
      Reports.add(
          () ->
              LOG.warn(
                  "crash detection has no effect on this storage, which cannot end another master's"
                      + " leadership; it is for jdbc and zookeeper, so turn it off unless you move there"));
    }
  }

  /** Call this only when every leadership has ended. */
  @Override
  public void close() {
    monitor.stop();
    port.close();
  }
}
