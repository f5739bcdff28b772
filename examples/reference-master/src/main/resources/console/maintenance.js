/** Machines that are scheduled for maintenance or down. */
import {element} from "./element.js";
import {ask} from "./ask.js";
import {to} from "./place.js";
import {moment, part, table} from "./part.js";
import {duration, machine} from "./words.js";
import {buttons, deeds} from "./deed.js";
import {bringUp, callOff, planFor, takeDown} from "./maintenance-deeds.js";

export async function maintenance(place, {master, again}) {
  const {draining, down} = await ask("maintenance/status");
  const all = [...draining, ...down];
  const list = (machines, deedsOf) => table("machines", ["Machine", "From", "For", "Schedule", "To do"], machines.map(one => [
    machine(one.id),
    one.id.hostname ? element("a", {href: to("agents", undefined, {machine: one.id.hostname})}, machine(one.id)) : machine(one.id),
    moment(one.unavailability.start),
    one.unavailability.duration ? duration(one.unavailability.duration) : "an end that is not known",
    one.schedule,
    buttons(master, deedsOf(one), again),
  ]));
  return {
    title: "Maintenance",
    content: [
      deeds(master, [planFor({})], again),
      part("To go down", list(draining, one => [takeDown(one), callOff(one, all.filter(other => other.schedule === one.schedule && other !== one))])),
      part("Down", list(down, one => [bringUp(one)])),
    ],
  };
}
