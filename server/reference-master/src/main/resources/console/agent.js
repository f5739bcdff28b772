/** One agent's details, history and actions. */
import {element} from "./element.js";
import {path, tryGet} from "./http.js";
import {link} from "./router.js";
import {named, orError, properties, section, table, timestamp} from "./components.js";
import {amounts, duration, number, pairs} from "./format.js";
import {withPort} from "./hosts.js";
import {exact} from "./text.js";
import {agentState, attribute} from "./agents.js";
import {actionBar} from "./actions.js";
import {actionsFor} from "./agent-actions.js";
import {machine, scheduleMaintenance} from "./maintenance-actions.js";
import {entries} from "./history.js";

export async function agent({id}, {master, refresh}) {
  const [record, history, reserved] = await Promise.all([
    path("agent", {id}), path("history", {agent: id, latest: 100}), path("reservations", {agent: id}),
  ].map(tryGet));
  const machines = record instanceof Error ? record : await tryGet(path("maintenance/status", {machine: record.agent.hostname}));
  return {
    title: `Agent ${exact(id)}`,
    content: [
      orError(record, ({agent}) => [
        actionBar(master, agent.state === "GONE" ? [] : [...actionsFor(agent), ...machineActions(agent, machines)], refresh),
        details(agent),
        section("Machine", orError(machines, response => machineStatus(agent.hostname, response))),
        section("Reservations", orError(reserved, ({reservations}) => table("reservations", ["Role", "Resources", "Labels"],
          reservations.map(one => [one.role, named(one.role), amounts(one.resources), texts(one.labels)])))),
      ]),
      section("Agent history", orError(history, history => [
        history.position > 0 && element("p", null, `These are the latest ${history.entries.length}. `,
          element("a", {href: link("history", undefined, {kind: "agent", id})}, `All ${number(history.matching)} entries`)),
        entries(history, id),
      ])),
      record instanceof Error ? null : element("details", null, element("summary", null, "Raw record"),
        element("pre", null, JSON.stringify(record.agent, null, 2))),
    ],
  };
}

/** A machine can be in one schedule only. */
function machineActions({hostname}, {draining = [], down = []}) {
  return draining.length + down.length === 0 ? [scheduleMaintenance({hostname})] : [];
}

function details(agent) {
  return properties([
    ["State", element("span", null, agentState(agent), agent.since && [", since ", timestamp(agent.since)])],
    ["Scheduling", agent.drain ? drain(agent.drain) : agent.deactivated ? "deactivated" : undefined],
    ["Address", withPort(exact(agent.hostname), agent.port)],
    ["Attributes", pairs(agent.attributes).length === 0 ? "none" : pairs(agent.attributes).map(([name, value]) => attribute(name, value))],
    ["Resources", amounts(agent.resources) || "none"],
  ]);
}

function drain({state, maxGracePeriod, markGone}) {
  return (state === "DRAINED" ? "drained" : "draining, and cannot be reactivated until it is drained")
    + (maxGracePeriod ? `; drain time at most ${duration(maxGracePeriod)}` : "")
    + (markGone ? "; will be marked gone" : "");
}

/** The master has chosen the machines. Several may own one host, as by its name and by its address. */
function machineStatus(hostname, {draining, down}) {
  return [
    down.map(one => element("p", {class: "warn"}, `${machine(one.id)} is down for maintenance.`)),
    draining.map(one => element("p", {class: "warn"}, `${machine(one.id)} is scheduled for maintenance from `, timestamp(one.unavailability.start), ".")),
    down.length + draining.length === 0 && element("p", null, `No maintenance is scheduled for ${exact(hostname)}.`),
    element("p", null, element("a", {href: link("agents", undefined, {machine: hostname})}, "All agents on this machine")),
  ];
}

const texts = labels => pairs(labels).map(([name, value]) => `${name}=${value}`).join(", ");
