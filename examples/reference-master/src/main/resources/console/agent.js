/** One agent's details, history and actions. */
import {element} from "./element.js";
import {path, tryToAsk} from "./ask.js";
import {to} from "./place.js";
import {facts, known, moment, part, standing, table} from "./part.js";
import {duration, machine, pairs, rough, time} from "./words.js";
import {attribute} from "./agents.js";
import {deeds} from "./deed.js";
import {deedsOf} from "./agent-deeds.js";
import {planFor} from "./maintenance-deeds.js";
import {entries} from "./history.js";

export async function agent({id}, {master, again}) {
  const [record, history, reserved, machines] = await Promise.all([
    path("agent", {id}), path("history", {agent: id, latest: 100}), path("reservations", {agent: id}), "maintenance/status",
  ].map(tryToAsk));
  return {
    title: `Agent ${id}`,
    content: [
      known(record, ({agent}) => [
        deeds(master, agent.state === "GONE" ? [] : [...deedsOf(agent), planFor({hostname: agent.hostname})], again),
        all(agent),
        part("Its machine", known(machines, answer => itsMachine(agent.hostname, answer))),
        part("Reserved on it", known(reserved, ({reservations}) => table("reservations", ["Role", "Resources", "Labels"],
          reservations.map(one => [one.role, one.role, amounts(one.resources), texts(one.labels)])))),
      ]),
      part("What was done to it", known(history, entries)),
      record instanceof Error ? null : element("details", null, element("summary", null, "The record as it is stored"),
        element("pre", null, JSON.stringify(record.agent, null, 2))),
    ],
  };
}

function all(agent) {
  return facts([
    ["State", element("span", null, standing(agent), agent.since && [", since ", moment(agent.since)])],
    ["Work", agent.drain ? drain(agent.drain) : agent.deactivated ? "it is offered none" : undefined],
    ["Listens at", `${agent.hostname}:${agent.port}`],
    ["Attributes", pairs(agent.attributes).length === 0 ? "none" : pairs(agent.attributes).map(([name, value]) => attribute(name, value))],
    ["Resources", amounts(agent.resources) || "none"],
  ]);
}

function drain({state, maxGracePeriod, markGone}) {
  return (state === "DRAINED" ? "it is empty" : "it is being emptied")
    + (maxGracePeriod ? `; its tasks have ${duration(maxGracePeriod)} to end` : "")
    + (markGone ? "; then it is marked gone" : "");
}

function itsMachine(hostname, {draining, down}) {
  const own = [...draining, ...down].find(({id}) => [id.hostname, id.ip].includes(hostname.toLowerCase()));
  const others = element("a", {href: to("agents", undefined, {machine: hostname})}, "All agents on it");
  if (own === undefined) return element("p", null, `${hostname} is in no maintenance. `, others);
  return element("p", {class: "warn"},
    `${machine(own.id)} ${own.mode === "DOWN" ? "is down for maintenance" : "is to go down"} from ${time(own.unavailability.start)}. `, others);
}

const amounts = resources => pairs(resources).map(([name, amount]) => `${rough(amount)} ${name}`).join(", ");
const texts = labels => pairs(labels).map(([name, value]) => `${name}=${value}`).join(", ");
