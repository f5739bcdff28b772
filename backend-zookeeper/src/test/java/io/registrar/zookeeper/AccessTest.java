package io.registrar.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.zookeeper.internal.client.Access;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZooKeeper's nodes inherit no ACL, so each place that creates one must give it. */
@Tag("slow")
class AccessTest {
  @TempDir private static Path directory;
  @AutoClose private static EmbeddedServer server;
  @AutoClose private static CuratorFramework owner;

  @BeforeAll
  static void start() throws Exception {
    server = EmbeddedServer.start(directory, 0, Duration.ofMinutes(1));
    owner =
        CuratorFrameworkFactory.builder()
            .connectString(server.connectString())
            .authorization("digest", "ann:secret".getBytes(UTF_8))
            .retryPolicy(new RetryOneTime(100))
            .build();
    owner.start();
  }

  @ParameterizedTest
  @CsvSource({"closed, digest:cdrwa", ", digest:cdrwa", "readable, digest:cdrwa world:r"})
  void everyNodeHasTheChosenAcl(String access, String expected) throws Exception {
    String top = "/" + access;
    Map<String, String> flags =
        new HashMap<>(Map.of("zk", "zk://ann:secret@" + server.connectString() + top + "/below"));
    if (access != null) {
      flags.put("zk_access", access);
    }
    var provider = new ZooKeeperStorageProvider(TreeUpgradeTest.nextFormats());
    try (Storage storage =
        provider.open(
            StorageSettings.read(provider, RegistryName.DEFAULT, directory, flags),
            Registries.TIMEOUT)) {
      assertThat(storage.election().campaign(new Candidate("m", "m"), Registries.TIMEOUT))
          .isPresent();
      Registries.commit(Registries.lead(storage), "a", "1");
      storage.upgrade(2, Registries.TIMEOUT);

      List<String> nodes = ZKUtil.listSubTreeBFS(owner.getZookeeperClient().getZooKeeper(), top);
      assertThat(String.join(" ", nodes)).contains("/election/", "/journal/", "/agent:a", "/notes");
      for (String node : nodes) {
        assertThat(owner.getACL().forPath(node))
            .as(node)
            .map(acl -> acl.getId().getScheme() + ":" + ZKUtil.getPermString(acl.getPerms()))
            .containsExactlyInAnyOrder(expected.split(" "));
      }
    }
  }

  @Test
  void aLeaderClosesWhatItsLoginHasCreatedAsReadable() throws Exception {
    String url = "zk://ann:secret@" + server.connectString() + "/earlier";
    String root = "/earlier/registry";
    try (Storage storage = Registries.open(url, Map.of("zk_access", "readable"))) {
      StorageSession session = Registries.lead(storage);
      Registries.commit(session, "a", "1");
      Registries.commit(session, "b", "2");
    }
    List<String> nodes = ZKUtil.listSubTreeBFS(owner.getZookeeperClient().getZooKeeper(), root);
    // One is closed, as by a leader that was cut short. Another has an operator's own list.
    List<ACL> chosen = new ArrayList<>(Access.READABLE.list());
    chosen.add(new ACL(ZooDefs.Perms.READ, new Id("ip", "10.0.0.1")));
    owner.setACL().withACL(chosen).forPath(root + "/journal");
    owner.setACL().withACL(new ArrayList<>(Access.CLOSED.list())).forPath(root + "/records");

    try (Storage storage = Registries.open(url, Map.of())) {
      assertThat(isPublic(root)).as("before a takeover").isTrue();
      StorageSession session = Registries.lead(storage);
      Deadline.after(Registries.TIMEOUT).await("the root is closed", () -> !isPublic(root));

      assertThat(nodes).filteredOn(AccessTest::isPublic).containsExactly(root + "/journal");
      Registries.commit(session, "a", "3");
    }
  }

  @Test
  void aLeaderWithALoginClosesWhatWasCreatedWithoutOne() throws Exception {
    String without = "zk://" + server.connectString() + "/begun";
    String with = without.replace("//", "//ann:secret@");
    String root = "/begun/registry";
    try (Storage storage = Registries.open(without)) {
      Registries.commit(Registries.lead(storage), "a", "1");
    }
    List<String> nodes = ZKUtil.listSubTreeBFS(owner.getZookeeperClient().getZooKeeper(), root);
    owner.create().forPath("/begun/neighbour");

    try (Storage storage = Registries.open(with)) {
      StorageSession session = Registries.lead(storage);
      Deadline.after(Registries.TIMEOUT).await("the root is closed", () -> !isPublic(root));
      Registries.commit(session, "b", "2");
    }

    assertThat(nodes).noneMatch(AccessTest::isPublic);
    assertThat(List.of("/begun", "/begun/neighbour")).allMatch(AccessTest::isPublic);
    assertThatThrownBy(() -> Registries.open(without)).hasMessageContaining("no permission");
    try (Storage storage = Registries.open(with)) {
      assertThat(storage.election().campaign(new Candidate("m", "m"), Registries.TIMEOUT))
          .isPresent();
      Registries.commit(Registries.lead(storage), "a", "3");
      assertThat(Registries.read(storage)).isEqualTo(Map.of("a", "3", "b", "2"));
    }
  }

  @ParameterizedTest
  @CsvSource({"lockedOut, ''", "admitted, ann:secret@"})
  void aStandbyWithAnOpenNodeDoesNotBlockTheClosedElection(String top, String login)
      throws Exception {
    String place = server.connectString() + "/" + top;
    String root = "/" + top + "/registry";
    try (Storage standby = Registries.open("zk://" + login + place, Map.of("zk_access", "open"));
        Storage leader = Registries.open("zk://ann:secret@" + place)) {
      Leadership first = campaign(leader, Registries.TIMEOUT).orElseThrow();
      var waiting = new FutureTask<>(() -> campaign(standby, Registries.TIMEOUT.multipliedBy(3)));
      Daemons.start("standby", waiting);
      Deadline.after(Registries.TIMEOUT)
          .await("the standby has joined", () -> candidates(root) == 2);

      Registries.lead(leader);
      Deadline.after(Registries.TIMEOUT).await("the root is closed", () -> !isPublic(root));
      assertThat(first.awaitEnd(Duration.ZERO)).as("the leader is deposed").isFalse();
      first.resign();

      assertThat(login.isEmpty() ? campaign(leader, Registries.TIMEOUT) : waiting.get())
          .isPresent();
    }
  }

  private static Optional<Leadership> campaign(Storage storage, Duration timeout)
      throws StorageException {
    return storage.election().campaign(new Candidate("m", "m"), timeout);
  }

  private static int candidates(String root) {
    try {
      return owner.getChildren().forPath(root + "/election").size();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void closingKeepsEachIdentityAndAnOperatorsOwnList() throws Exception {
    String root = "/mixed/registry";
    Registries.open("zk://" + server.connectString() + "/mixed").close();
    ACL other = new ACL(ZooDefs.Perms.ALL, new Id("ip", "10.0.0.1"));
    for (Access access : List.of(Access.OPEN, Access.READABLE)) {
      List<ACL> list = new ArrayList<>(access.list());
      list.add(other);
      owner.setACL().withACL(list).forPath(root + (access == Access.OPEN ? "/journal" : "/head"));
    }

    try (Storage storage =
        Registries.open("zk://ann:secret@" + server.connectString() + "/mixed")) {
      Registries.lead(storage);
      Deadline.after(Registries.TIMEOUT).await("the root is closed", () -> !isPublic(root));
    }

    assertThat(owner.getACL().forPath(root + "/head"))
        .map(acl -> acl.getId().getScheme())
        .containsExactlyInAnyOrder("digest", "ip");
    assertThat(owner.getACL().forPath(root + "/journal"))
        .containsExactlyInAnyOrder(Access.OPEN.list().get(0), other);
  }

  @Test
  @Tag("slow")
  void closingOutlastsTheClientsRequestTimeout() throws Exception {
    Path config = Files.writeString(directory.resolve("client"), "zookeeper.request.timeout=20");
    String direct = "zk://ann:secret@" + server.connectString() + "/slow";
    try (Storage storage = Registries.open(direct, Map.of("zk_access", "readable"))) {
      Registries.commit(Registries.lead(storage), "a", "1");
    }
    try (TcpProxy slow = TcpProxy.to(server.address())) {
      slow.delay(Direction.TO_CLIENT, Duration.ofMillis(100));
      String url = "zk://ann:secret@127.0.0.1:" + slow.address().getPort() + "/slow";
      try (Storage storage = Registries.open(url, Map.of("zk_client_config", config.toString()))) {
        StorageSession session = Registries.lead(storage);
        Deadline.after(Duration.ofMinutes(1))
            .await("the root is closed", () -> !isPublic("/slow/registry"));
        Registries.commit(session, "a", "2");
      }
    }
  }

  private static boolean isPublic(String node) {
    try {
      return owner.getACL().forPath(node).stream()
          .anyMatch(acl -> acl.getId().getScheme().equals("world"));
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "readable"})
  void anAclWithoutAnOwnerIsRefused(String access) {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                Registries.open(
                    "zk://" + server.connectString() + "/nobody", Map.of("zk_access", access)))
        .withMessageContaining("needs credentials");
  }
}
