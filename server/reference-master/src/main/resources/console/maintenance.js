/** Machines that are scheduled for maintenance or down. */
import {element} from "./element.js";
import {get} from "./http.js";
import {link} from "./router.js";
import {named, section, table, timestamp} from "./components.js";
import {filterForm, searchField} from "./filters.js";
import {duration, number} from "./format.js";
import {hostsOf} from "./hosts.js";
import {time} from "./time.js";
import {actionBar, buttons} from "./actions.js";
import {bringUp, cancelMaintenance, keyOf, scheduleMaintenance, takeDown} from "./maintenance-actions.js";

const MAX_ROWS = 200;

export async function maintenance({parameters: {search = ""}}, {master, refresh}) {
  const {draining, down, agents} = await get("maintenance/status?agents=true");
  const cells = ({id, unavailability, schedule}) => [
    keyOf(id),
    [id.hostname, id.ip].filter(Boolean).map((name, index) => [index > 0 && " at ", named(name, link("agents", undefined, {machine: name}))]),
    timestamp(unavailability.start),
    unavailability.duration ? duration(unavailability.duration) : "indefinite",
    named(schedule),
  ];
  const list = (all, more, moreCells) => {
    const found = all.filter(one => isFound(keyOf(one.id), search));
    return [
      found.length > MAX_ROWS && element("p", {class: "soft"}, `These are the first ${MAX_ROWS} of ${number(found.length)}. Search for the others.`),
      table("machines", ["Machine", "Window begins", "Duration", "Schedule", ...more], found.slice(0, MAX_ROWS).map(one => [...cells(one), ...moreCells(one)])),
    ];
  };
  return {
    title: "Maintenance",
    content: [
      actionBar(master, [scheduleMaintenance({})], refresh),
      filterForm(wanted => link("maintenance", undefined, wanted), searchField("search", "Search", "host name or address", search)),
      section("Scheduled", list(draining, ["Agents", "Actions"], one => {
        const own = agents[keyOf(one.id)];
        return [own.all > 0 ? number(own.all) : element("span", {class: "warn"}, "none"), buttons(master, [takeDown(one, own), cancelMaintenance(one)], refresh)];
      })),
      section("Down", list(down, ["Actions"], one => [buttons(master, [bringUp(one)], refresh)])),
    ],
  };
}

/** Takes a part of the ID, or the machine as it is shown, or an address in any spelling. */
function isFound(id, search) {
  const wanted = search.replace(/ at (?=\S+$)/, "@");
  return id.toLowerCase().includes(wanted.toLowerCase())
    || hostsOf(wanted).every(part => hostsOf(id).some(host => host.includes(part)));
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
