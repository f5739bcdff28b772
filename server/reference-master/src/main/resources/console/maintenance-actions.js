/** Maintenance actions: schedule, take down, bring up and cancel. */
import {InputError} from "./dialog.js";
import {count} from "./format.js";
import {get, path, tryGet} from "./http.js";
import {exact} from "./text.js";
import {entered, enteredDuration, inputValue, time, TIME_INPUT, ZONE} from "./time.js";

const HOUR_MILLIS = 3_600_000;
const CHECK_THE_NAME = "It has no agent; check its name.";

/** Creates a separate schedule, so that no other is changed. */
export function scheduleMaintenance(defaults) {
  return {
    name: "Schedule maintenance…",
    dialog: {
      title: "Schedule maintenance",
      paragraphs: ["Frameworks are asked to vacate the machine. It stays up until an operator takes it down."],
      fields: [
        ["hostname", "Host name", {type: "text", value: defaults.hostname ?? "", required: true, autocomplete: "off"}],
        ["start", `Start (${ZONE})`, {...TIME_INPUT, value: inputValue(Date.now() + HOUR_MILLIS), required: true}],
        ["hours", "Duration in hours (empty: indefinite)", {type: "number", min: 0.01, max: 1e6, step: "any"}],
      ],
      confirmLabel: "Schedule",
    },
    request: ({hostname, start, hours}) => ["PUT", "maintenance/schedule", {
      name: `console-${crypto.getRandomValues(new BigUint64Array(1))[0].toString(36)}`,
      windows: [{machines: [{hostname}], unavailability: unavailability(entered(start), hours)}],
    }],
    success: async ({schedule: {windows: [{machines: [id], unavailability}]}}) => {
      const done = `${machine(id)} is scheduled for maintenance from ${time(unavailability.start)}.`;
      const {agents} = await tryGet(path("maintenance/status", {machine: id.hostname, agents: true}));
      return agents?.[keyOf(id)]?.all === 0 ? withOthers(id, `${done} ${CHECK_THE_NAME}`, "warn") : withOthers(id, done);
    },
  };
}

function unavailability(start, hours) {
  if (hours === "") return {start};
  const end = Date.parse(start) + Number(hours) * HOUR_MILLIS;
  if (end <= Date.now()) throw new InputError(`That window is over: it has ended at ${time(end)}.`);
  return {start, duration: enteredDuration(hours, 3600)};
}

/** @param agents how many it has: {all, registered} */
export function takeDown(shown, agents) {
  const {id} = shown;
  return {
    name: "Take down…",
    dialog: {
      title: `Take ${machine(id)} down?`,
      paragraphs: [
        "Its agents are removed, and none can register on it until it is brought up.",
        agents.all === 0 ? CHECK_THE_NAME : `It has ${count(agents.registered, "registered agent")} now.`,
      ],
      confirmLabel: "Take machine down",
      tone: "bad",
    },
    isCurrent: () => isCurrent(shown, agents.registered),
    request: () => ["POST", "machine/down", {machines: [id]}],
    success: ({removedAgents}) => removedAgents.length + agents.all === 0 ? [`${machine(id)} is down, but had no agent; check its name.`, "warn"]
      : [`${machine(id)} is down; agents removed: ${removedAgents.length}.`],
  };
}

export function bringUp(shown) {
  const {id} = shown;
  return {
    name: "Bring up…",
    dialog: {title: `Bring ${machine(id)} up?`, paragraphs: ["Its maintenance ends. Agents can register on it again, unless it is also down under another name."], confirmLabel: "Bring machine up"},
    isCurrent: () => isCurrent(shown),
    request: () => ["POST", "machine/up", {machines: [id]}],
    success: () => withOthers(id, `${machine(id)} is up.`, undefined, `The maintenance of ${machine(id)} has ended.`),
  };
}

export function cancelMaintenance(shown) {
  const {id, unavailability} = shown;
  return {
    name: "Cancel maintenance…",
    dialog: {
      title: `Cancel the maintenance of ${machine(id)}?`,
      paragraphs: [`It is scheduled from ${time(unavailability.start)}. Other machines of its schedule stay scheduled.`],
      confirmLabel: "Cancel its maintenance",
    },
    isCurrent: () => isCurrent(shown),
    request: () => ["POST", "machine/cancel", {machines: [id]}],
    success: () => withOthers(id, `The maintenance of ${machine(id)} is cancelled.`),
  };
}

/**
 * A result that also names the other entries for this machine, which may have its name, its address, or another spelling.
 *
 * @param partly what has been done, if there are such entries
 */
async function withOthers(id, done, tone, partly = done) {
  const found = await Promise.all([id.hostname, id.ip].filter(Boolean).map(name => tryGet(path("maintenance/status", {machine: name}))));
  if (found.some(one => one instanceof Error)) return [`${partly} Whether another entry holds the machine is unknown.`, "warn"];
  const others = mode => [...new Set(found.flatMap(one => one[mode]).filter(one => keyOf(one.id) !== keyOf(id)).map(one => machine(one.id)))];
  const held = [
    ...others("down").map(name => `The machine is still down as ${name}, so its agents cannot register.`),
    ...others("draining").map(name => `The machine is also scheduled as ${name}.`),
  ];
  return held.length === 0 ? [done, tone] : [[partly, ...held].join(" "), "warn"];
}

/** Whether the machine still has this mode and this time, and no more registered agents. */
async function isCurrent(shown, registered = Infinity) {
  const facts = ({id, mode, unavailability}) => JSON.stringify([id, mode, unavailability]);
  const {draining, down, agents} = await get(path("maintenance/status", {machine: shown.id.hostname ?? shown.id.ip, agents: true}));
  return [...draining, ...down].some(now => facts(now) === facts(shown)) && agents[keyOf(shown.id)].registered <= registered;
}

/** The ID of a machine's record. */
export function keyOf({hostname = "", ip}) {
  return ip === undefined ? hostname : `${hostname}@${ip}`;
}

export function machine(id) {
  return [id.hostname, id.ip].filter(Boolean).map(exact).join(" at ");
}
