package io.registrar.campaign.cluster;

import io.registrar.campaign.check.ExpiryRules.SecondClock;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** The storages that the campaign runs on, each with its default settings. */
public enum Engine {
  LOG(3, 100),
  /** The default storage, which has no election. */
  LOG_OF_ONE(1, 600),
  POSTGRESQL(3, 1200),
  MARIADB(3, 1200),
  MYSQL(3, 600),
  ZOOKEEPER(3, 300),
  LEVELDB(1, 1200),
  IMPATIENT(1, 50);

  private final int masters;
  private final int bearableSyncMillis;

  Engine(int masters, int bearableSyncMillis) {
    this.masters = masters;
    this.bearableSyncMillis = bearableSyncMillis;
  }

  public int masters() {
    return masters;
  }

  public boolean isLog() {
    return this == LOG || this == LOG_OF_ONE;
  }

  /** The servers are on the masters' own address, so their clocks do not count. */
  SecondClock secondClock() {
    return this == LOG ? SecondClock.ANOTHER_MASTER : SecondClock.MONOTONIC;
  }

  /** At least as long as a leader's lease. */
  Duration lease() {
    return Duration.ofSeconds(this == LOG ? 1 : 10);
  }

  /** The slowest sync under which a master must still lead. */
  public int bearableSyncMillis() {
    return bearableSyncMillis;
  }

  Site site(Path home, List<Master> masters) throws IOException, SQLException {
    return switch (this) {
      case LOG -> new LogSite(masters);
      case LOG_OF_ONE ->
          new Site() {
            @Override
            public List<String> settings(Master master, String registry, List<Master> members) {
              return List.of("registry=replicated_log");
            }
          };
      case POSTGRESQL -> new SqlSite(home, masters, PostgresServer.startNew());
      case MARIADB, MYSQL ->
          new SqlSite(home, masters, MySqlServer.startNew(MySqlServer.Flavour.valueOf(name())));
      case ZOOKEEPER -> new ZooKeeperSite(home, masters);
      case IMPATIENT -> new ImpatientSite(masters);
      case LEVELDB ->
          new Site() {
            @Override
            public List<String> settings(Master master, String registry, List<Master> members) {
              return List.of("registry=leveldb", "leveldb_path=" + master.work().resolve(registry));
            }
          };
    };
  }
}
