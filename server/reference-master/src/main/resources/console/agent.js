/** One agent's details, history and actions. */
import {element} from "./element.js";
import {path, tryGet} from "./http.js";
import {link} from "./router.js";
import {orError, properties, section, table, timestamp} from "./components.js";
import {duration, pairs, rounded, time} from "./format.js";
import {agentState, attribute} from "./agents.js";
import {actionBar} from "./actions.js";
import {actionsFor} from "./agent-actions.js";
import {machine, scheduleMaintenance} from "./maintenance-actions.js";
import {entries} from "./history.js";

export async function agent({id}, {master, refresh}) {
  const [record, history, reserved, machines] = await Promise.all([
    path("agent", {id}), path("history", {agent: id, latest: 100}), path("reservations", {agent: id}), "maintenance/status",
  ].map(tryGet));
  return {
    title: `Agent ${id}`,
    content: [
      orError(record, ({agent}) => [
        actionBar(master, agent.state === "GONE" ? [] : [...actionsFor(agent), scheduleMaintenance({hostname: agent.hostname})], refresh),
        details(agent),
        section("Machine", orError(machines, response => machineStatus(agent.hostname, response))),
        section("Reservations", orError(reserved, ({reservations}) => table("reservations", ["Role", "Resources", "Labels"],
          reservations.map(one => [one.role, one.role, amounts(one.resources), texts(one.labels)])))),
      ]),
      section("Agent history", orError(history, entries)),
      record instanceof Error ? null : element("details", null, element("summary", null, "Raw record"),
        element("pre", null, JSON.stringify(record.agent, null, 2))),
    ],
  };
}

function details(agent) {
  return properties([
    ["State", element("span", null, agentState(agent), agent.since && [", since ", timestamp(agent.since)])],
    ["Scheduling", agent.drain ? drain(agent.drain) : agent.deactivated ? "deactivated" : undefined],
    ["Address", `${agent.hostname}:${agent.port}`],
    ["Attributes", pairs(agent.attributes).length === 0 ? "none" : pairs(agent.attributes).map(([name, value]) => attribute(name, value))],
    ["Resources", amounts(agent.resources) || "none"],
  ]);
}

function drain({state, maxGracePeriod, markGone}) {
  return (state === "DRAINED" ? "drained" : "draining")
    + (maxGracePeriod ? `; maximum grace period ${duration(maxGracePeriod)}` : "")
    + (markGone ? "; will be marked gone" : "");
}

function machineStatus(hostname, {draining, down}) {
  const own = [...draining, ...down].find(({id}) => [id.hostname, id.ip].includes(hostname.toLowerCase()));
  const others = element("a", {href: link("agents", undefined, {machine: hostname})}, "All agents on this machine");
  if (own === undefined) return element("p", null, `No maintenance is scheduled for ${hostname}. `, others);
  return element("p", {class: "warn"},
    `${machine(own.id)} ${own.mode === "DOWN" ? "is down for maintenance" : "is scheduled for maintenance"} from ${time(own.unavailability.start)}. `, others);
}

const amounts = resources => pairs(resources).map(([name, amount]) => `${rounded(amount)} ${name}`).join(", ");
const texts = labels => pairs(labels).map(([name, value]) => `${name}=${value}`).join(", ");
