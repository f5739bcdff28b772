/** Machines that are scheduled for maintenance or down. */
import {element} from "./element.js";
import {get} from "./http.js";
import {link} from "./router.js";
import {named, section, table, timestamp} from "./components.js";
import {duration, number} from "./format.js";
import {time} from "./time.js";
import {actionBar, buttons} from "./actions.js";
import {bringUp, cancelMaintenance, keyOf, scheduleMaintenance, takeDown} from "./maintenance-actions.js";

export async function maintenance(route, {master, refresh}) {
  const {draining, down, agents} = await get("maintenance/status?agents=true");
  const cells = ({id, unavailability, schedule}) => [
    keyOf(id),
    [id.hostname, id.ip].filter(Boolean).map((name, index) => [index > 0 && " at ", named(name, link("agents", undefined, {machine: name}))]),
    timestamp(unavailability.start),
    unavailability.duration ? duration(unavailability.duration) : "indefinite",
    named(schedule),
  ];
  const columns = ["Machine", "Window begins", "Duration", "Schedule"];
  return {
    title: "Maintenance",
    content: [
      actionBar(master, [scheduleMaintenance({})], refresh),
      section("Scheduled", table("machines", [...columns, "Agents", "Actions"], draining.map(one => {
        const count = agents[keyOf(one.id)];
        return [...cells(one), count > 0 ? number(count) : element("span", {class: "warn"}, "none"),
          buttons(master, [takeDown(one, count), cancelMaintenance(one)], refresh)];
      }))),
      section("Down", table("machines", [...columns, "Actions"], down.map(one => [...cells(one), buttons(master, [bringUp(one)], refresh)]))),
    ],
  };
}

/** Shows a window in the browser's zone. Entries of releases before 2.0 have a schedule as their subject, and only counts. */
export function maintenanceEntry(entry) {
  if (/^\d+ windows, \d+ machines$/.test(entry.detail)) {
    const schedule = `the schedule '${entry.subjects[0]}'`;
    return entry.detail.startsWith("0 ") ? {...entry, action: "maintenance cancelled", subjects: [], detail: `all of ${schedule}`}
      : {...entry, subjects: [], detail: `${schedule}: ${entry.detail}`};
  }
  return {
    ...entry,
    detail: entry.detail.replace(/from (\S+Z)(?: for (P\S+))?,/, (all, start, length) => `from ${time(start)}${length ? ` for ${duration(length)}` : ""},`),
  };
}
