package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistrarFlags;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program on flags creates no registry beside another's witness, unless it plainly means to. */
class SlipInTheNameTest {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final String ORDERS = "--registry_name=orders";

  @TempDir private Path home;

  private Path work() {
    return home.resolve("work");
  }

  private static ElectorBuilder in(Path work, String... flags) {
    Stream<String> storage = Stream.of("--registry=leveldb", "--work_dir=" + work);
    return RegistrarFlags.parse(Stream.concat(storage, Stream.of(flags)).toArray(String[]::new))
        .elector()
        .types(Flag.TYPE);
  }

  /** Leads, adds a record, and returns how many there were. */
  private static long found(ElectorBuilder builder) throws Exception {
    try (LeaderElector elector = builder.start()) {
      Registrar registrar = elector.awaitLead(LONG);
      long before = registrar.registry().all(Flag.TYPE).count();
      registrar.applyAndWait(new SetFlag(new Flag("f" + before, "on")), Principal.MASTER).result();
      return before;
    }
  }

  /** This process has used no witness at the path to which the directory is moved. */
  private void ordersOfAnEarlierProcess() throws Exception {
    found(in(home.resolve("earlier"), ORDERS));
    Files.move(home.resolve("earlier"), work());
  }

  private void isRefused(ElectorBuilder builder, String name, String witness) {
    assertThatThrownBy(() -> found(builder))
        .hasMessageContainingAll(
            "no registry named '" + name + "'",
            work().resolve(witness).toString(),
            "new work directory");
    assertThat(work().resolve(name + ".witness")).doesNotExist();
  }

  @Test
  void aMistypedOrLostNameIsRefusedEachTimeAndLosesNothing() throws Exception {
    ordersOfAnEarlierProcess();

    isRefused(in(work(), "--registry_name=ordres"), "ordres", "orders.witness");
    isRefused(in(work(), "--registry_name=ordres").name("orders"), "ordres", "orders.witness");
    isRefused(in(work()), "registry", "orders.witness");
    assertThat(found(in(work(), ORDERS))).isOne();
  }

  @Test
  void aNameInCodeIsMeantEvenIfAFlagWasRefusedIt() throws Exception {
    ordersOfAnEarlierProcess();
    isRefused(in(work(), "--registry_name=archive"), "archive", "orders.witness");

    assertThat(found(in(work()).name("archive"))).isZero();
  }

  @Test
  void oneProcessCreatesTwoRegistriesSideBySide() throws Exception {
    ordersOfAnEarlierProcess();

    try (LeaderElector orders = in(work()).name("orders").start()) {
      assertThat(found(in(work()))).isZero();
      assertThat(orders.awaitLead(LONG).registry().all(Flag.TYPE)).hasSize(1);
    }
  }

  @Test
  void oneProcessCreatesTwoRegistriesOneAfterTheOther() throws Exception {
    assertThat(found(in(work()).name("archive"))).isZero();
    assertThat(found(in(work(), ORDERS))).isZero();
  }

  @Test
  void aRegistryStartsBesideTheWitnessThatARestoreWrites() throws Exception {
    ordersOfAnEarlierProcess();
    Files.move(work().resolve("orders.witness"), work().resolve("registry.witness"));

    isRefused(in(work(), "--registry_name=ordres"), "ordres", "registry.witness");
    assertThat(found(in(work(), ORDERS))).isOne();
  }

  @Test
  @Tag("slow")
  void twoProcessesShareADirectoryAfterTheAdvisedSteps() throws Exception {
    ordersOfAnEarlierProcess();
    Files.move(work().resolve("orders.witness"), home.resolve("away"));
    assertThat(found(in(work(), "--registry_name=bills"))).isZero();
    Files.move(home.resolve("away"), work().resolve("orders.witness"));

    try (ChildJvm orders = server("--registry=leveldb")) {
      assertThat(orders.readLine()).matches("(leads|admin port) at http:.*");
      assertThat(orders.readLine()).matches("(leads|admin port) at http:.*");
      assertThat(found(in(work(), "--registry_name=bills"))).isOne();
    }
  }

  @Test
  @Tag("slow")
  void memoryOverTheStoredRegistryIsAWrongFlag() throws Exception {
    ordersOfAnEarlierProcess();

    try (ChildJvm server = server("--registry=in_memory")) {
      assertThat(server.awaitExit()).isEqualTo(2);
      assertThat(server.errorText().strip()).contains("orders.witness").hasLineCount(1);
    }
  }

  private ChildJvm server(String storage) throws Exception {
    return ChildJvm.start(
        FlagServer.class,
        LONG,
        "--port=0",
        "--admin_port=0",
        storage,
        ORDERS,
        "--work_dir=" + work());
  }
}
