/** The cluster overview: agents, the last hour, members and recent history. */
import {element} from "./element.js";
import {tryGet} from "./http.js";
import {link} from "./router.js";
import {orError, section, tiles} from "./components.js";
import {bytes, number} from "./format.js";
import {plot} from "./plot.js";
import {members} from "./members.js";
import {masterStatus} from "./master-status.js";
import {entries} from "./history.js";

export async function overview(route, {master, summary}) {
  const [failover, hour, metrics, membership, history, status] = await Promise.all(
    ["failover", "metrics/last-hour", "metrics/snapshot", "members", "history?latest=8", "status"].map(tryGet));
  return {
    title: "Overview",
    content: [
      section("Agents", orError(summary, agents), failover instanceof Error ? null : reregistration(failover)),
      section("Last hour", orError(hour, plots)),
      section("Cluster members", membership.status === 404 ? element("p", null, `The ${master.storage} storage has no member list.`) : orError(membership, members)),
      status instanceof Error ? null : section("This master", masterStatus(status)),
      section("Records", orError(summary, summary => records(summary, metrics))),
      section("Recent changes", orError(history, entries), element("p", null, element("a", {href: link("history")}, "Full history"))),
    ],
  };
}

function agents({agents}) {
  const of = state => link("agents", undefined, {state});
  return tiles([
    ["registered", number(agents.registered), of("registered")],
    ["unreachable", number(agents.unreachable), of("unreachable"), agents.unreachable > 0 && "warn"],
    ["gone", number(agents.gone), of("gone")],
    ["draining or drained", number(agents.draining), of("draining")],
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

/** Only plots that have data; a standby has little. */
function plots(hour) {
  const all = [
    ["Operations per second", "", ["", hour.operationsPerSecond]],
    ["Commit latency", "ms", ["p50", hour.commitMillisP50], ["p99", hour.commitMillisP99]],
    ...Object.entries(hour.agents).map(([state, values]) => [`Agents ${state}`, "", ["", values]]),
  ].filter(([, , ...lines]) => lines.some(([, values]) => values.some(value => value !== null)));
  return all.length === 0 ? element("p", {class: "soft"}, "No data yet.")
    : element("div", {class: "plots"}, all.map(([title, unit, ...lines]) => plot(title, unit, hour.at, lines)));
}

function records(summary, metrics) {
  return tiles([
    ["machines draining", number(summary.machines.draining), link("maintenance")],
    ["machines down", number(summary.machines.down), link("maintenance"), summary.machines.down > 0 && "warn"],
    ["frameworks", number(summary.frameworks), link("frameworks")],
    ["quotas", number(summary.quotas), link("roles")],
    ["weights", number(summary.weights), link("roles")],
    ["reservations", number(summary.reservations)],
    ["total records", number(summary.records)],
    ["version", number(summary.version)],
    ["epoch", number(summary.epoch)],
    ...leaderTiles(metrics),
  ]);
}

/** Available only on the leader. */
function leaderTiles(metrics) {
  const of = name => metrics[`registrar/${name}`];
  return of("queued_operations") === undefined ? [] : [
    ["size", bytes(of("registry_size_bytes"))],
    ["queued operations", number(of("queued_operations"))],
    ["refused operations", number(of("operations/refused"))],
  ];
}
