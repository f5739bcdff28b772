/** What the reference master adds to the console; replaces the admin module's file of this name. */
import {element} from "./element.js";
import {tryGet} from "./http.js";
import {link} from "./router.js";
import {orError, section, tiles} from "./components.js";
import {number} from "./format.js";
import {agents} from "./agents.js";
import {agent} from "./agent.js";
import {maintenance, maintenanceEntry} from "./maintenance.js";
import {roles} from "./roles.js";
import {frameworks} from "./frameworks.js";

export const ownPages = [
  ["agents", "Agents", (route, shared) => route.id === undefined ? agents(route) : agent(route, shared)],
  ["maintenance", "Maintenance", maintenance],
  ["roles", "Quota and weights", roles],
  ["frameworks", "Frameworks", frameworks],
];

export async function ownOverview() {
  const [summary, failover] = await Promise.all(["state-summary", "failover"].map(tryGet));
  return {
    first: section("Agents", orError(summary, agentTiles), failover instanceof Error ? null : reregistration(failover)),
    tiles: summary instanceof Error ? [] : recordTiles(summary),
  };
}

export function ownLink(kind, id) {
  return kind === "agent" ? link("agents", id) : kind === "machine" ? link("maintenance", undefined, {search: id}) : undefined;
}

export function ownEntry(entry) {
  return entry.subjectKind === "machine" ? maintenanceEntry(entry) : entry;
}

function agentTiles({agents}) {
  const of = state => link("agents", undefined, {state});
  return tiles([
    ["registered", number(agents.registered), of("registered")],
    ["unreachable", number(agents.unreachable), of("unreachable"), agents.unreachable > 0 && "warn"],
    ["gone", number(agents.gone), of("gone")],
    ["draining or drained", number(agents.draining), of("draining_or_drained")],
    ["deactivated", number(agents.deactivated), of("deactivated")],
  ]);
}

/** Counted since this master became leader. */
function reregistration(failover) {
  if (failover.recovered === 0) return null;
  const parts = [`${number(failover.reregistered)} of ${number(failover.recovered)} agents have re-registered since the last election`];
  if (failover.missing > 0) parts.push(`${number(failover.missing)} are missing`);
  if (failover.unreachable > 0) parts.push(`${number(failover.unreachable)} were marked unreachable`);
  if (failover.stopped) parts.push("too many are missing, so this master is shutting down");
  return element("p", {class: failover.missing + failover.unreachable > 0 ? "warn" : "soft"}, parts.join("; ") + ".");
}

function recordTiles(summary) {
  return [
    ["machines draining", number(summary.machines.draining), link("maintenance")],
    ["machines down", number(summary.machines.down), link("maintenance"), summary.machines.down > 0 && "warn"],
    ["frameworks", number(summary.frameworks), link("frameworks")],
    ["quotas", number(summary.quotas), link("roles")],
    ["weights", number(summary.weights), link("roles")],
    ["reservations", number(summary.reservations)],
  ];
}
