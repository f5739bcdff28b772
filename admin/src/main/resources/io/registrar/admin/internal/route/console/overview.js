/** The overview: records, the last hour, members and recent history. */
import {element} from "./element.js";
import {tryGet} from "./http.js";
import {link} from "./router.js";
import {orError, section, table, tiles} from "./components.js";
import {bytes, elapsed, number, sentence} from "./format.js";
import {plot} from "./plot.js";
import {membership} from "./members.js";
import {ownOverview} from "./pages.js";
import {kindTiles} from "./records.js";
import {masterStatus} from "./master-status.js";
import {entries} from "./history.js";

export async function overview(route, {master, summary, status}) {
  const [own, hour, metrics, history] = await Promise.all(
    [ownOverview(), ...["metrics/last-hour", "metrics/snapshot", "history?latest=8"].map(tryGet)]);
  return {
    title: "Overview",
    content: [
      own.first,
      section("Records by kind", orError(summary, kindTiles)),
      status.overdue?.length > 0 ? section("Overdue records", overdue(status.overdue)) : null,
      section("Last hour", orError(hour, plots)),
      section("Cluster members", membership(master, status)),
      status instanceof Error ? null : section("This master", masterStatus(status, summary.ageMillis)),
      section("Registry", orError(summary, summary => totals(summary, own, metrics))),
      section("Recent changes", orError(history, entries),
        element("p", null, element("a", {href: link("history")}, "Full history"))),
    ],
  };
}

/** Records that are past their retention and still there. Only the leader counts them. */
function overdue(groups) {
  return table("overdue records", ["Kind", "Records", "Late by up to", "Why"], groups.map(group =>
    [`${group.kind} ${group.reason}`, group.kind, number(group.records), elapsed(group.longestSeconds), sentence(group.explanation)]));
}

/** Only plots that have data; a standby has little. */
function plots(hour) {
  const [group, counts] = Object.entries(hour).find(([, value]) => value.constructor === Object);
  const title = name => group[0].toUpperCase() + group.slice(1) + (name === "all" ? "" : ` ${name}`);
  const all = [
    ["Operations per second", "", ["", hour.operationsPerSecond]],
    ["Commit latency", "ms", ["p50", hour.commitMillisP50], ["p99", hour.commitMillisP99]],
    ...Object.entries(counts).map(([name, values]) => [title(name), "", ["", values]]),
  ].filter(([, , ...lines]) => lines.some(([, values]) => values.some(value => value !== null)));
  return all.length === 0 ? element("p", {class: "soft"}, "No data yet.")
    : element("div", {class: "plots"}, all.map(([title, unit, ...lines]) => plot(title, unit, hour.at, lines)));
}

function totals(summary, own, metrics) {
  return tiles([
    ...own.tiles,
    ["total records", number(Object.values(summary.kinds).reduce((sum, size) => sum + size, 0))],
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
