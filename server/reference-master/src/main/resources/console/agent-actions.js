/** The actions available for an agent in each state. */
import {path} from "./http.js";

export function actionsFor(agent) {
  return [
    !agent.drain && drain(agent),
    agent.deactivated ? reactivate(agent) : deactivate(agent),
    gone(agent),
  ].filter(Boolean);
}

const post = (agent, what, body) => ["POST", path(`agent/${what}`, {id: agent.id}), body];

function drain(agent) {
  return {
    name: "Drain…",
    dialog: {
      title: `Drain ${agent.id}?`,
      paragraphs: ["No new tasks are scheduled on it, and its running tasks are stopped."],
      fields: [
        ["minutes", "Maximum grace period in minutes (empty: each task's own)", {type: "number", min: 0, step: 1}],
        ["markGone", "Mark it gone once it is drained", {type: "checkbox"}],
      ],
      confirmLabel: "Drain agent",
    },
    request: ({minutes, markGone}) => post(agent, "drain", {markGone, ...(minutes === "" ? {} : {maxGracePeriod: `PT${minutes}M`})}),
    success: `${agent.id} is draining.`,
  };
}

function deactivate(agent) {
  return {
    name: "Deactivate…",
    dialog: {title: `Deactivate ${agent.id}?`, paragraphs: ["No new tasks are scheduled on it. Running tasks continue."], confirmLabel: "Deactivate agent"},
    request: () => post(agent, "deactivate"),
    success: `${agent.id} is deactivated.`,
  };
}

function reactivate(agent) {
  return {
    name: "Reactivate…",
    dialog: {
      title: `Reactivate ${agent.id}?`,
      paragraphs: ["Tasks can be scheduled on it again." + (agent.drain ? " Draining is cancelled." : "")],
      confirmLabel: "Reactivate agent",
    },
    request: () => post(agent, "reactivate"),
    success: `${agent.id} is reactivated.`,
  };
}

function gone(agent) {
  return {
    name: "Mark gone…",
    dialog: {
      title: `Mark ${agent.id} permanently gone?`,
      paragraphs: [
        "This cannot be undone: no agent can register with this ID again, and its reservations are released.",
        agent.state === "REGISTERED" ? "It is currently registered." : "It is currently unreachable.",
      ],
      confirmLabel: "Mark agent gone",
      tone: "bad",
    },
    request: () => post(agent, "gone"),
    success: `${agent.id} is marked gone.`,
  };
}
