/** Maintenance actions: schedule, take down, bring up and cancel. */
import {machine} from "./words.js";

const TIME_TO_LEAVE_MILLIS = 3_600_000;

/** Each plan is a schedule of its own, so that it changes no other. */
export function planFor(known) {
  const own = `console-${Date.now()}`;
  return {
    name: "Plan maintenance…",
    asks: {
      title: "Plan maintenance",
      about: ["From now on frameworks are asked to leave the machine. It goes down only when somebody takes it down."],
      fields: [
        ["hostname", "Host name", {type: "text", value: known.hostname ?? "", required: true, autocomplete: "off"}],
        ["start", "From, UTC", {type: "datetime-local", value: soon(), required: true}],
        ["hours", "Hours; empty for an end that is not known", {type: "number", min: 0, step: 1}],
      ],
      yes: "Plan it",
    },
    does: ({hostname, start, hours}) => ["PUT", "maintenance/schedule", {
      name: own,
      windows: [{machines: [{hostname}], unavailability: {start: new Date(`${start}Z`).toISOString(), ...(hours === "" ? {} : {duration: `PT${hours}H`})}}],
    }],
    done: ({schedule}) => `${schedule.windows.flatMap(window => window.machines).map(machine).join(", ")} is to go down.`,
  };
}

export function takeDown({id}) {
  return {
    name: "Take down…",
    asks: {
      title: `Take ${machine(id)} down?`,
      about: ["The agents that are registered on it are removed, and none may register there until it is brought up."],
      yes: "Take it down",
      tone: "bad",
    },
    does: () => ["POST", "machine/down", {machines: [id]}],
    done: ({removedAgents}) => `${machine(id)} is down; agents removed: ${removedAgents.length}.`,
  };
}

export function bringUp({id}) {
  return {
    name: "Bring up…",
    asks: {title: `Bring ${machine(id)} up?`, about: ["Its maintenance is over, and agents may register there again."], yes: "Bring it up"},
    does: () => ["POST", "machine/up", {machines: [id]}],
    done: `${machine(id)} is up.`,
  };
}

/** @param others the machines of the same schedule */
export function callOff({id, schedule}, others) {
  return {
    name: "Call off…",
    asks: {
      title: `Call the maintenance of ${machine(id)} off?`,
      about: [others.length === 0 ? `The schedule '${schedule}' is taken away.`
        : `The schedule '${schedule}' is taken away, for these machines too: ${others.map(other => machine(other.id)).join(", ")}.`],
      yes: "Call it off",
    },
    does: () => ["PUT", "maintenance/schedule", {name: schedule, windows: []}],
    done: `The schedule '${schedule}' is taken away.`,
  };
}

function soon() {
  return new Date(Date.now() + TIME_TO_LEAVE_MILLIS).toISOString().slice(0, 16);
}
