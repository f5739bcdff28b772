/** Maintenance actions: schedule, take down, bring up and cancel. */

const DEFAULT_NOTICE_MILLIS = 3_600_000;

/** Creates a separate schedule, so that no other is changed. */
export function scheduleMaintenance(defaults) {
  const scheduleName = `console-${Date.now()}`;
  return {
    name: "Schedule maintenance…",
    dialog: {
      title: "Schedule maintenance",
      paragraphs: ["Frameworks are asked to vacate the machine. It stays up until an operator takes it down."],
      fields: [
        ["hostname", "Host name", {type: "text", value: defaults.hostname ?? "", required: true, autocomplete: "off"}],
        ["start", "Start (UTC)", {type: "datetime-local", value: defaultStart(), required: true}],
        ["hours", "Duration in hours (empty: indefinite)", {type: "number", min: 0, step: 1}],
      ],
      confirmLabel: "Schedule",
    },
    request: ({hostname, start, hours}) => ["PUT", "maintenance/schedule", {
      name: scheduleName,
      windows: [{machines: [{hostname}], unavailability: {start: new Date(`${start}Z`).toISOString(), ...(hours === "" ? {} : {duration: `PT${hours}H`})}}],
    }],
    success: ({schedule}) => `${schedule.windows.flatMap(window => window.machines).map(machine).join(", ")} is scheduled for maintenance.`,
  };
}

export function takeDown({id}) {
  return {
    name: "Take down…",
    dialog: {
      title: `Take ${machine(id)} down?`,
      paragraphs: ["Its agents are removed, and none can register on it until it is brought up."],
      confirmLabel: "Take machine down",
      tone: "bad",
    },
    request: () => ["POST", "machine/down", {machines: [id]}],
    success: ({removedAgents}) => `${machine(id)} is down; agents removed: ${removedAgents.length}.`,
  };
}

export function bringUp({id}) {
  return {
    name: "Bring up…",
    dialog: {title: `Bring ${machine(id)} up?`, paragraphs: ["Maintenance ends, and agents can register on it again."], confirmLabel: "Bring machine up"},
    request: () => ["POST", "machine/up", {machines: [id]}],
    success: `${machine(id)} is up.`,
  };
}

/** @param others the machines of the same schedule */
export function cancelMaintenance({id, schedule}, others) {
  return {
    name: "Cancel maintenance…",
    dialog: {
      title: `Cancel the maintenance of ${machine(id)}?`,
      paragraphs: [others.length === 0 ? `The schedule '${schedule}' will be deleted.`
        : `The schedule '${schedule}' will be deleted. It also covers: ${others.map(other => machine(other.id)).join(", ")}.`],
      confirmLabel: "Delete schedule",
    },
    request: () => ["PUT", "maintenance/schedule", {name: schedule, windows: []}],
    success: `The schedule '${schedule}' was deleted.`,
  };
}

function defaultStart() {
  return new Date(Date.now() + DEFAULT_NOTICE_MILLIS).toISOString().slice(0, 16);
}

/** A machine as the registry names it. */
export function machine(id) {
  return [id.hostname, id.ip].filter(Boolean).join(" at ");
}
