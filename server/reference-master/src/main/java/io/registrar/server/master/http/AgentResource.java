package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.Caller;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.internal.tools.login.Role;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.MarkAgentGone;
import io.registrar.operation.MarkAgentReachable;
import io.registrar.operation.MarkAgentUnreachable;
import io.registrar.operation.RegisterAgent;
import io.registrar.operation.RemoveAgent;
import io.registrar.record.Agent;
import io.registrar.server.master.AgentReregistration;
import io.registrar.server.master.flag.MasterFlags;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Routes to register, read and remove an agent, and to change its state. */
final class AgentResource implements Resource {
  private static final String NAME = "agent";

  private final Changes changes;
  private final ReadSource readSource;
  private final AgentReregistration agentReregistration;
  private final RegisterAgent.Unknown unknownAgents;

  @Inject
  AgentResource(
      Changes changes,
      ReadSource readSource,
      AgentReregistration agentReregistration,
      MasterFlags flags) {
    this.changes = changes;
    this.readSource = readSource;
    this.agentReregistration = agentReregistration;
    this.unknownAgents = flags.unknownAgents();
  }

  @Override
  public void install(Routes routes) {
    new RecordRoutes(routes, NAME)
        .put(Permission.REGISTER, this::register)
        .get(Permission.READ_AGENT, this::show)
        .delete(Permission.CHANGE_AGENT, this::remove)
        .post("unreachable", Permission.CHANGE_AGENT, this::unreachable)
        .post("reachable", Permission.CHANGE, this::reachable)
        .post("gone", Permission.CHANGE, this::gone)
        .post("admit", Permission.CHANGE, this::admit);
  }

  private void register(Context ctx, String id) {
    AgentBody body = AgentBody.read(RequestBody.read(ctx));
    changes.performWith(
        ctx,
        (registrar, principal) -> register(registrar, id, body, principal),
        AgentResource::registered);
  }

  /** Does not block. */
  CompletableFuture<Outcome<RegisterAgent.Result>> register(
      Registrar registrar, String id, AgentBody body, Principal principal) {
    Operation<RegisterAgent.Result> registration =
        DownMachines.unlessDown(
            id, body.info().hostname(), new RegisterAgent(id, body.info(), unknownAgents));
    return agentReregistration.register(
        id, body.withPreconditions(registrar.registry(), id, registration), principal);
  }

  static ChangeResponse registered(RegisterAgent.Result result) {
    int status = result.welcome() == RegisterAgent.Welcome.ADMITTED ? 201 : 200;
    return ChangeResponse.of(status, NAME, Agent.TYPE, result.agent());
  }

  private void show(Context ctx, String id) {
    JsonResponses.record(ctx, readSource.registry(ctx), Agent.TYPE.key(id), NAME);
  }

  private void remove(Context ctx, String id) {
    boolean itself = Caller.known(ctx).filter(who -> who.role() == Role.AGENT).isPresent();
    decide(ctx, id, itself ? RemoveAgent.byItself(id) : new RemoveAgent(id));
  }

  private void unreachable(Context ctx, String id) {
    decide(ctx, id, new MarkAgentUnreachable(id, Instant.now()));
  }

  /** A body replaces the agent's description; without one, the stored description is kept. */
  private void reachable(Context ctx, String id) {
    byte[] bytes = RequestBody.read(ctx);
    report(
        ctx, id, bytes.length == 0 ? new ReturnAgent(id) : described(id, bytes), AgentResource::ok);
  }

  private Operation<Agent> described(String id, byte[] bytes) {
    AgentBody body = AgentBody.read(bytes);
    return body.withPreconditions(
        changes.now(),
        id,
        DownMachines.unlessDown(
            id, body.info().hostname(), new MarkAgentReachable(id, body.info())));
  }

  /** Admits a new agent, even if unknown agents may not register themselves. */
  private void admit(Context ctx, String id) {
    AgentBody body = AgentBody.read(RequestBody.read(ctx));
    report(
        ctx,
        id,
        body.withPreconditions(changes.now(), id, new AdmitAgent(id, body.info())),
        agent -> ChangeResponse.of(201, NAME, Agent.TYPE, agent));
  }

  private void gone(Context ctx, String id) {
    decide(ctx, id, new MarkAgentGone(id, Instant.now()));
  }

  private <R> void report(
      Context ctx, String id, Operation<R> registration, Function<R, ChangeResponse> answer) {
    changes.performWith(
        ctx,
        (registrar, principal) -> agentReregistration.register(id, registration, principal),
        answer);
  }

  private void decide(Context ctx, String id, Operation<Agent> operation) {
    changes.perform(
        ctx, operation, outcome -> agentReregistration.decided(id, outcome), AgentResource::ok);
  }

  private static ChangeResponse ok(Agent agent) {
    return ChangeResponse.of(200, NAME, Agent.TYPE, agent);
  }
}
