package io.registrar.example.master.flag;

import io.registrar.leader.AfterLostLead;
import io.registrar.spi.StorageOption;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What counts where masters elect one of them.
 *
 * @param advertiseIp where the others send those who ask for the leader, if not where it listens
 * @param advertisePort the port to it
 * @param copyAge how old the records may be that a standby shows
 * @param scheme what the address of this master begins with
 * @param afterLostLead what becomes of a master that has lost the lead
 */
public record ElectionFlags(
    Optional<InetAddress> advertiseIp,
    Optional<Integer> advertisePort,
    Duration copyAge,
    String scheme,
    AfterLostLead afterLostLead) {
  static final StorageOption<InetAddress> ADVERTISE_IP =
      StorageOption.of(
          "advertise_ip",
          "ADDRESS",
          "The address that the others are told when this master leads; without it, --ip.",
          MasterFlags::readAddress);
  static final StorageOption<Integer> ADVERTISE_PORT =
      StorageOption.integer(
          "advertise_port",
          "The port that goes with it; without it, the one that it listens on.",
          1,
          65_535);
  static final StorageOption<Duration> COPY_AGE =
      StorageOption.duration(
              "standby_copy_age",
              "How old the records may be that a standby shows; older ones are read anew when"
                  + " somebody asks.")
          .orElse("5secs");

  static final StorageOption<AfterLostLead> AFTER_LOST_LEAD =
      StorageOption.choice(
              "after_lost_lead",
              "What a master does that has lost the lead, or could not take it: end, for a"
                  + " supervisor to start it again, or stand by again.",
              AfterLostLead.class)
          .orElse("exit");

  static final List<StorageOption<?>> OPTIONS =
      List.of(ADVERTISE_IP, ADVERTISE_PORT, COPY_AGE, AFTER_LOST_LEAD);

  static ElectionFlags read(FlagTexts texts) {
    return new ElectionFlags(
        texts.find(ADVERTISE_IP),
        texts.find(ADVERTISE_PORT),
        texts.get(COPY_AGE),
        AccessFlags.scheme(texts),
        texts.get(AFTER_LOST_LEAD));
  }

  /**
   * Where this master is reached from outside.
   *
   * @param ip what it listens on
   * @param port the port that it listens on
   */
  public URI advertised(InetAddress ip, int port) {
    InetAddress address = advertiseIp.orElse(ip);
    String host = address.getHostAddress();
    return URI.create(
        scheme
            + "://"
            + (address instanceof Inet6Address ? "[" + host + "]" : host)
            + ":"
            + advertisePort.orElse(port));
  }

  /**
   * Whether others can use what {@link #advertised} gives: not where it is every address of this
   * machine.
   */
  public boolean canBeFound(InetAddress ip) {
    return !advertiseIp.orElse(ip).isAnyLocalAddress();
  }
}
