/** Machines that are scheduled for maintenance or down. */
import {element} from "./element.js";
import {get} from "./http.js";
import {link} from "./router.js";
import {section, table, timestamp} from "./components.js";
import {duration} from "./format.js";
import {actionBar, buttons} from "./actions.js";
import {bringUp, cancelMaintenance, machine, scheduleMaintenance, takeDown} from "./maintenance-actions.js";

export async function maintenance(route, {master, refresh}) {
  const {draining, down} = await get("maintenance/status");
  const all = [...draining, ...down];
  const list = (machines, actionsFor) => table("machines", ["Machine", "Start", "Duration", "Schedule", "Actions"], machines.map(one => [
    machine(one.id),
    one.id.hostname ? element("a", {href: link("agents", undefined, {machine: one.id.hostname})}, machine(one.id)) : machine(one.id),
    timestamp(one.unavailability.start),
    one.unavailability.duration ? duration(one.unavailability.duration) : "indefinite",
    one.schedule,
    buttons(master, actionsFor(one), refresh),
  ]));
  return {
    title: "Maintenance",
    content: [
      actionBar(master, [scheduleMaintenance({})], refresh),
      section("Scheduled", list(draining, one => [takeDown(one), cancelMaintenance(one, all.filter(other => other.schedule === one.schedule && other !== one))])),
      section("Down", list(down, one => [bringUp(one)])),
    ],
  };
}
