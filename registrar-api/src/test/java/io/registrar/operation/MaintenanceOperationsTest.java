package io.registrar.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Refusal;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AuditEntry;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.MaintenanceSchedule;
import io.registrar.record.MaintenanceWindow;
import io.registrar.record.Reservation;
import io.registrar.record.Unavailability;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceOperationsTest {
  private static final Unavailability TONIGHT =
      new Unavailability(Instant.parse("2026-01-01T22:00:00Z"), Optional.of(Duration.ofHours(2)));
  private static final Unavailability TOMORROW =
      new Unavailability(Instant.parse("2026-01-02T22:00:00Z"), Optional.empty());
  private static final MachineId ONE = MachineId.named("one");
  private static final MachineId TWO = MachineId.named("two");

  @RegisterExtension private final OperationHarness performing = new OperationHarness();

  @Test
  void aScheduleIsReplacedAsAWhole() throws Exception {
    performing.applied(schedule("default", window(TONIGHT, ONE, TWO)));
    assertThat(mode(ONE)).contains(Machine.Mode.DRAINING);
    performing.applied(schedule("default", window(TOMORROW, TWO)));
    assertThat(mode(ONE)).as("up again").isEmpty();
    assertThat(performing.registry().get(Machine.TYPE, "two").orElseThrow().unavailability())
        .isEqualTo(TOMORROW);
    performing.unchanged(schedule("default", window(TOMORROW, TWO)));
    performing.applied(schedule("default"));
    assertThat(schedules()).isEmpty();
  }

  @Test
  void aCancellationTakesOnlyItsMachinesAndTheHistoryNamesThem() throws Exception {
    performing.applied(schedule("default", window(TONIGHT, ONE)));
    performing.applied(schedule("default", window(TONIGHT, ONE), window(TOMORROW, TWO)));
    performing.applied(new StartMaintenance(List.of(TWO)));
    performing.refused(Refusal.Cause.CONFLICT, new CancelMaintenance(List.of(ONE, TWO)));
    performing.applied(new CancelMaintenance(List.of(ONE)));
    assertThat(mode(ONE)).isEmpty();
    assertThat(mode(TWO)).contains(Machine.Mode.DOWN);
    assertThat(AuditEntry.history(performing.registry()).map(it -> it.action() + it.subjects()))
        .endsWith(
            "maintenance scheduled[one]",
            "maintenance scheduled[two]",
            "machine down[two]",
            "maintenance cancelled[one]");
  }

  @Test
  void aWindowForEachOfManyMachinesAddsLittleToTheHistory() throws Exception {
    MaintenanceWindow[] windows = new MaintenanceWindow[2_000];
    Arrays.setAll(
        windows,
        n ->
            window(
                new Unavailability(Instant.ofEpochSecond(n), Optional.empty()),
                MachineId.named("m" + n)));
    performing.applied(schedule("default", windows));
    assertThat(AuditEntry.history(performing.registry()))
        .hasSizeLessThan(10)
        .anyMatch(it -> it.detail().matches("from 1970-01-01T00:00:00Z, .* of 2000 machines"));
  }

  @Test
  void machinesThatAreDownStayDownWhenTheScheduleGrows() throws Exception {
    performing.applied(schedule("default", window(TONIGHT, ONE)));
    performing.applied(new StartMaintenance(List.of(ONE)));
    performing.applied(schedule("default", window(TOMORROW, ONE), window(TONIGHT, TWO)));
    assertThat(mode(ONE)).contains(Machine.Mode.DOWN);
    assertThat(mode(TWO)).contains(Machine.Mode.DRAINING);
    assertThat(
            performing.refused(Refusal.Cause.CONFLICT, schedule("default", window(TONIGHT, TWO))))
        .contains("'one' is down");
    performing.failOver();
    assertThat(mode(ONE)).contains(Machine.Mode.DOWN);
  }

  @Test
  void maintenanceStartsAndStopsForAllOrNone() throws Exception {
    performing.applied(schedule("default", window(TONIGHT, ONE, TWO)));
    performing.refused(
        Refusal.Cause.UNKNOWN, new StartMaintenance(List.of(ONE, MachineId.named("three"))));
    assertThat(mode(ONE)).contains(Machine.Mode.DRAINING);
    performing.refused(Refusal.Cause.CONFLICT, new StopMaintenance(List.of(ONE)));
    performing.applied(new StartMaintenance(List.of(ONE, TWO)));
    performing.refused(Refusal.Cause.CONFLICT, new StartMaintenance(List.of(ONE)));
    performing.applied(new StopMaintenance(List.of(ONE)));
    assertThat(schedules())
        .containsExactly(new MaintenanceSchedule("default", List.of(window(TONIGHT, TWO))));
    performing.applied(new StopMaintenance(List.of(TWO)));
    assertThat(schedules()).as("no machine, no window, no schedule").isEmpty();
  }

  @Test
  void agentsThatAreRegisteredOnMachinesThatGoDownAreRemoved() throws Exception {
    for (String id : List.of("a", "b", "lost", "elsewhere")) {
      String hostname = id.equals("elsewhere") ? "two" : "ONE";
      performing.applied(
          new AdmitAgent(id, new AgentInfo(hostname, 5051, Map.of(), Map.of("cpus", 8.0))));
    }
    performing.applied(new Reserve(new Reservation("a", "eng", Map.of("cpus", 1.0), Map.of())));
    performing.applied(new MarkAgentUnreachable("lost", Instant.EPOCH));
    performing.applied(schedule("default", window(TONIGHT, ONE)));
    long before = performing.registry().version();
    StartMaintenance.Result result = performing.applied(new StartMaintenance(List.of(ONE)));
    assertThat(performing.registry().version()).as("one commit").isEqualTo(before + 1);
    assertThat(result.removed()).extracting(Agent::id).containsExactly("a", "b");
    assertThat(performing.registry().all(Agent.TYPE))
        .extracting(Agent::id)
        .containsExactly("elsewhere", "lost");
    assertThat(performing.registry().count(Reservation.TYPE)).isZero();
  }

  @Test
  void aMachineThatIsNamedWithItsAddressIsKnownByItsHostName() throws Exception {
    MachineId both = new MachineId(Optional.of("one"), Optional.of("10.0.0.1"));
    performing.applied(new AdmitAgent("a", new AgentInfo("One", 5051, Map.of(), Map.of())));
    performing.applied(schedule("default", window(TONIGHT, both)));
    StartMaintenance.Result result = performing.applied(new StartMaintenance(List.of(both)));
    assertThat(result.removed()).extracting(Agent::id).containsExactly("a");
    assertThat(
            performing.refused(
                Refusal.Cause.FORBIDDEN,
                new RegisterAgent("b", new AgentInfo("one", 5051, Map.of(), Map.of()))))
        .contains("'one@10.0.0.1' is down for maintenance");
    performing.applied(new RegisterAgent("b", new AgentInfo("one-more", 5051, Map.of(), Map.of())));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.2.107, @10.0.2.107, @10.0.2.107",
    "10.0.2.107, host-b@10.0.2.107, host-b",
    "10.0.2.107, host-b@10.0.2.107, 10.0.2.107",
    "Host-B, host-b@10.0.2.107, @10.0.2.107",
    "host-b, host-b, HOST-B@10.0.2.107",
    "10.0.2.107, 10.0.2.107, @10.0.2.107",
    "2001:DB8::7, @2001:db8:0:0::7, @2001:db8::7"
  })
  void aMachineIsTheSameHoweverItIsNamed(String agents, String scheduled, String given)
      throws Exception {
    AgentInfo info = new AgentInfo(agents, 5051, Map.of(), Map.of());
    performing.applied(new AdmitAgent("a", info));
    performing.applied(schedule("default", window(TONIGHT, machine(scheduled))));
    StartMaintenance.Result result =
        performing.applied(new StartMaintenance(List.of(machine(given))));
    assertThat(result.removed()).extracting(Agent::id).containsExactly("a");
    performing.refused(Refusal.Cause.FORBIDDEN, new RegisterAgent("b", info));
    performing.applied(new StopMaintenance(List.of(machine(given))));
    assertThat(schedules()).isEmpty();
  }

  @Test
  void aNameThatSeveralMachinesHaveIsRefusedAndOneThatDiffersMeansNone() throws Exception {
    performing.applied(
        schedule("default", window(TONIGHT, machine("one@10.0.0.1"), machine("one@10.0.0.2"))));
    assertThat(performing.refused(Refusal.Cause.CONFLICT, new StartMaintenance(List.of(ONE))))
        .contains("'one@10.0.0.1', 'one@10.0.0.2'");
    performing.refused(
        Refusal.Cause.UNKNOWN, new StartMaintenance(List.of(machine("one@10.0.0.3"))));
    performing.refused(
        Refusal.Cause.UNKNOWN, new StartMaintenance(List.of(machine("two@10.0.0.1"))));
    performing.applied(new StartMaintenance(List.of(machine("@10.0.0.2"))));
  }

  /** As {@link MachineId#text} writes it. */
  private static MachineId machine(String text) {
    int at = (text + "@").indexOf('@');
    return new MachineId(
        Optional.of(text.substring(0, at)).filter(name -> !name.isEmpty()),
        at < text.length() ? Optional.of(text.substring(at + 1)) : Optional.empty());
  }

  @Test
  void thereMayBeSeveralSchedulesAndAMachineIsInOne() throws Exception {
    performing.applied(schedule("a", window(TONIGHT, ONE)));
    performing.applied(schedule("b", window(TOMORROW, TWO)));
    assertThat(schedules()).extracting(MaintenanceSchedule::name).containsExactly("a", "b");
    assertThat(performing.refused(Refusal.Cause.CONFLICT, schedule("b", window(TONIGHT, ONE))))
        .contains("in the schedule 'a' already");
    performing.refused(Refusal.Cause.INVALID, schedule("b", window(TONIGHT, TWO, TWO)));
  }

  @Test
  void malformedSchedulesCannotBeMade() {
    assertThatThrownBy(() -> new MaintenanceWindow(List.of(), TONIGHT))
        .hasMessageContaining("at least one machine");
    assertThatThrownBy(() -> new Unavailability(Instant.EPOCH, Optional.of(Duration.ofSeconds(-1))))
        .hasMessageContaining("0 or more");
    assertThatThrownBy(() -> new MachineId(Optional.empty(), Optional.empty()))
        .hasMessageContaining("a hostname, an ip, or both");
    assertThat(MachineId.named("HOST"))
        .as("names of hosts have no case")
        .isEqualTo(MachineId.named("host"));
  }

  @Test
  void tenThousandMachinesAreOneCommit() throws Exception {
    List<MachineId> machines = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      machines.add(MachineId.named("machine-" + i));
    }
    long before = performing.registry().version();
    performing.applied(
        new UpdateMaintenanceSchedule(
            new MaintenanceSchedule("all", List.of(new MaintenanceWindow(machines, TONIGHT)))));
    performing.applied(new StartMaintenance(machines));
    assertThat(performing.registry().version()).isEqualTo(before + 2);
    assertThat(performing.registry().count(Machine.TYPE)).isEqualTo(10_000);
  }

  private Optional<Machine.Mode> mode(MachineId id) {
    return performing.registry().get(Machine.TYPE, id.text()).map(Machine::mode);
  }

  private List<MaintenanceSchedule> schedules() {
    return MaintenanceSchedule.of(performing.registry().all(Machine.TYPE));
  }

  private static MaintenanceWindow window(Unavailability when, MachineId... machines) {
    return new MaintenanceWindow(List.of(machines), when);
  }

  private static UpdateMaintenanceSchedule schedule(String name, MaintenanceWindow... windows) {
    return new UpdateMaintenanceSchedule(new MaintenanceSchedule(name, List.of(windows)));
  }
}
