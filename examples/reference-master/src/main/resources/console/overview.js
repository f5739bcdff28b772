/** The cluster overview: agents, the last hour, members and recent history. */
import {element} from "./element.js";
import {tryToAsk} from "./ask.js";
import {to} from "./place.js";
import {known, part, tiles} from "./part.js";
import {bytes, number} from "./words.js";
import {plot} from "./plot.js";
import {members} from "./members.js";
import {standing} from "./standing.js";
import {entries} from "./history.js";

export async function overview(place, {master, summary}) {
  const [failover, hour, metrics, keepers, history, status] = await Promise.all(
    ["failover", "metrics/last-hour", "metrics/snapshot", "members", "history?latest=8", "status"].map(tryToAsk));
  return {
    title: "Overview",
    content: [
      part("Agents", known(summary, agents), failover instanceof Error ? null : comeBack(failover)),
      part("The last hour", known(hour, plots)),
      part("Who keeps the registry", keepers.status === 404 ? element("p", null, `The storage ${master.storage} has no members of its own.`) : known(keepers, members)),
      status instanceof Error ? null : part("This master", standing(status)),
      part("Records", known(summary, summary => records(summary, metrics))),
      part("Done last", known(history, entries), element("p", null, element("a", {href: to("history")}, "All that is remembered"))),
    ],
  };
}

function agents({agents}) {
  const of = state => to("agents", undefined, {state});
  return tiles([
    ["registered", number(agents.registered), of("registered")],
    ["unreachable", number(agents.unreachable), of("unreachable"), agents.unreachable > 0 && "warn"],
    ["gone", number(agents.gone), of("gone")],
    ["draining or drained", number(agents.draining), of("draining")],
    ["deactivated", number(agents.deactivated), of("deactivated")],
  ]);
}

/** Counted since this master became leader. */
function comeBack(failover) {
  if (failover.recovered === 0) return null;
  const parts = [`${number(failover.reregistered)} of ${number(failover.recovered)} agents have come back since this master leads`];
  if (failover.missing > 0) parts.push(`${number(failover.missing)} are missing`);
  if (failover.unreachable > 0) parts.push(`${number(failover.unreachable)} were given up`);
  if (failover.stopped) parts.push("too many are missing, and this master stops");
  return element("p", {class: failover.missing + failover.unreachable > 0 ? "warn" : "soft"}, parts.join("; ") + ".");
}

/** Only plots that have data; a standby has little. */
function plots(hour) {
  const all = [
    ["Operations a second", "", ["", hour.operationsPerSecond]],
    ["Commits", "ms", ["p50", hour.commitMillisP50], ["p99", hour.commitMillisP99]],
    ...Object.entries(hour.agents).map(([state, values]) => [`Agents ${state}`, "", ["", values]]),
  ].filter(([, , ...lines]) => lines.some(([, values]) => values.some(value => value !== null)));
  return all.length === 0 ? element("p", {class: "soft"}, "This master has nothing to show of it yet.")
    : element("div", {class: "plots"}, all.map(([title, unit, ...lines]) => plot(title, unit, hour.at, lines)));
}

function records(summary, metrics) {
  return tiles([
    ["machines draining", number(summary.machines.draining), to("maintenance")],
    ["machines down", number(summary.machines.down), to("maintenance"), summary.machines.down > 0 && "warn"],
    ["frameworks", number(summary.frameworks), to("frameworks")],
    ["quotas", number(summary.quotas), to("roles")],
    ["weights", number(summary.weights), to("roles")],
    ["reservations", number(summary.reservations)],
    ["all records", number(summary.records)],
    ["version", number(summary.version)],
    ["epoch", number(summary.epoch)],
    ...work(metrics),
  ]);
}

/** Available only on the leader. */
function work(metrics) {
  const of = name => metrics[`registrar/${name}`];
  return of("queued_operations") === undefined ? [] : [
    ["size", bytes(of("registry_size_bytes"))],
    ["operations waiting", number(of("queued_operations"))],
    ["operations refused", number(of("operations/refused"))],
  ];
}
