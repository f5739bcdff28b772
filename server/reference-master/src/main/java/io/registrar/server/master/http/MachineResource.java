package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.Outcome;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.operation.CancelMaintenance;
import io.registrar.operation.StartMaintenance;
import io.registrar.operation.StopMaintenance;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.JsonCodec;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.Registry;
import io.registrar.server.master.AgentReregistration;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Routes to show the maintenance status of machines, take them down, bring them up, or cancel. */
record MachineResource(
    Changes changes, ReadSource readSource, AgentReregistration agentReregistration)
    implements Resource {
  private static final JsonCodec<MachineId> IDS = JsonCodec.of(MachineId.class);

  @Inject
  MachineResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/maintenance/status", Permission.READ, this::status);
    routes.post("/machine/down", Permission.CHANGE, this::down);
    routes.post("/machine/up", Permission.CHANGE, this::up);
    routes.post("/machine/cancel", Permission.CHANGE, this::cancel);
  }

  private void status(Context ctx) throws IOException {
    Query query = Query.of(ctx, List.of("machine", "agents"));
    Optional<String> host = query.find("machine").map(MachineNames::of);
    boolean countsAgents = query.isTrue("agents");
    Registry registry = readSource.registry(ctx);
    List<Machine> all =
        registry
            .all(Machine.TYPE)
            .filter(one -> host.map(MachineNames.strip(one.id()).names()::contains).orElse(true))
            .toList();
    JsonResponses.stream(
        ctx,
        json -> {
          json.writeNumberField("version", registry.version());
          for (Machine.Mode mode : Machine.Mode.values()) {
            String field = mode == Machine.Mode.DOWN ? "down" : "draining";
            Stream<Machine> machines = all.stream().filter(one -> one.mode() == mode);
            JsonResponses.writeAll(json, field, Machine.TYPE.codec(), machines);
          }
          if (countsAgents) {
            json.writeObjectFieldStart("agents");
            for (Machine machine : all) {
              List<Agent> agents = DownMachines.agentsOn(registry, machine.id());
              json.writeObjectFieldStart(machine.id().text());
              json.writeNumberField("all", agents.size());
              json.writeNumberField(
                  "registered",
                  agents.stream().filter(it -> it.state() == AgentState.REGISTERED).count());
              json.writeEndObject();
            }
            json.writeEndObject();
          }
        });
  }

  private void down(Context ctx) {
    changes.perform(
        ctx,
        DownMachines.takeDown(changes.now(), read(ctx)),
        this::settle,
        down -> answer(down.machines().stream().map(Machine::id).toList(), Optional.of(down)));
  }

  private void settle(Outcome<StartMaintenance.Result> outcome) {
    if (outcome instanceof Outcome.Applied<StartMaintenance.Result> applied) {
      applied.result().removed().forEach(agent -> agentReregistration.decided(agent.id(), outcome));
    }
  }

  private void up(Context ctx) {
    changes.perform(
        ctx, new StopMaintenance(read(ctx)), machines -> answer(machines, Optional.empty()));
  }

  private void cancel(Context ctx) {
    changes.perform(
        ctx, new CancelMaintenance(read(ctx)), machines -> answer(machines, Optional.empty()));
  }

  private static ChangeResponse answer(
      List<MachineId> machines, Optional<StartMaintenance.Result> down) {
    return new ChangeResponse(
        200,
        json -> {
          JsonResponses.writeAll(json, "machines", IDS, machines.stream());
          if (down.isPresent()) {
            json.writeArrayFieldStart("removedAgents");
            for (Agent agent : down.get().removed()) {
              json.writeString(agent.id());
            }
            json.writeEndArray();
            JsonResponses.writeAll(json, "withoutAgents", IDS, withoutAgents(down.get()));
          }
        });
  }

  /** Machines that matched no agent. This reveals agents that use another name for their host. */
  private static Stream<MachineId> withoutAgents(StartMaintenance.Result down) {
    Set<String> hosts =
        down.removed().stream()
            .map(agent -> MachineNames.of(agent.hostname()))
            .collect(Collectors.toSet());
    return down.machines().stream()
        .map(Machine::id)
        .filter(machine -> Collections.disjoint(MachineNames.strip(machine).names(), hosts));
  }

  private List<MachineId> read(Context ctx) {
    Query.of(ctx, List.of());
    JsonBody body = MesosBody.listOrObject(RequestBody.read(ctx), "machines", List.of("machines"));
    Registry now = changes.now();
    List<MachineId> machines =
        MachineBody.read(body, "machines").stream().map(id -> MachineNames.find(now, id)).toList();
    if (machines.isEmpty()) {
      throw RequestException.malformed("'machines' must name at least one machine");
    }
    Set<MachineId> seen = new HashSet<>();
    for (MachineId machine : machines) {
      if (!seen.add(machine)) {
        throw RequestException.malformed("the machine '" + machine + "' is named twice");
      }
    }
    return machines;
  }
}
