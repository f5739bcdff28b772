package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A new member of staging listens at an address that production still dials. */
@Tag("slow")
@Timeout(240)
class OtherClusterTest {
  @TempDir private Path root;
  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(3).toList();
  private final List<LogStorage> opened = new ArrayList<>();

  @AfterEach
  void close() {
    opened.forEach(LogStorage::close);
  }

  @Test
  void aNewDiskWaitsUntilItsListAndItsNameAreThoseOfTheCluster() throws Exception {
    String list = members("127.0.0.1", ports.get(0), ports.get(1));
    LogStorage first = open("production", 1, list);
    open("production", 2, list);
    // The third founder lists all by name.
    LogStorage third = open("production", 3, members("localhost", ports.get(0), ports.get(1)));
    EnsembleTest.put(EnsembleTest.lead(first), "of-production", "1");
    third.close();

    String others = members("127.0.0.1", FreePorts.next(), FreePorts.next());
    assertWaits(open("production", 3, others), "agree in no address");
    assertWaits(open("staging", 3, list), "whose registry is 'production'");

    LogStorage replacement = open("production", 3, list);
    Deadline.after(TestEnsemble.CALL)
        .await("it has the log", () -> replacement.log().status().base().isPresent());
  }

  private static void assertWaits(LogStorage member, String warning) {
    Deadline.after(TestEnsemble.CALL)
        .await(
            "it decides",
            () ->
                member.warnings().toString().contains(warning)
                    || member.log().status().base().isPresent());
    assertThat(member.log().status().base()).isEmpty();
    member.close();
  }

  private String members(String host, int first, int second) {
    return "1@"
        + host
        + ":"
        + first
        + ",2@"
        + host
        + ":"
        + second
        + ",3@"
        + host
        + ":"
        + ports.get(2);
  }

  private LogStorage open(String name, int id, String members) throws StorageException {
    var provider = new ReplicatedLogStorageProvider();
    var options =
        Map.of(
            "log_replica_id",
            "" + id,
            "log_members",
            members,
            "log_listen",
            "127.0.0.1:" + ports.get(id - 1));
    Path disk = root.resolve("disk-" + opened.size());
    var settings = StorageSettings.read(provider, new RegistryName(name), disk, options);
    LogStorage storage = (LogStorage) provider.open(settings, TestEnsemble.CALL);
    opened.add(storage);
    return storage;
  }
}
