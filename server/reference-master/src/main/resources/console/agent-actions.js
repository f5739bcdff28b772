/** The actions available for an agent in each state. */
import {get, path} from "./http.js";
import {exact} from "./text.js";
import {enteredDuration} from "./time.js";

export function actionsFor(agent) {
  return [
    !agent.drain && drain(agent),
    agent.drain?.state !== "DRAINING" && (agent.deactivated ? reactivate(agent) : deactivate(agent)),
    gone(agent),
  ].filter(Boolean).map(action => ({...action, isCurrent: () => isCurrent(agent)}));
}

/** An agent registers again at any time, so only what a dialog speaks of counts. */
async function isCurrent(shown) {
  const standing = ({state, deactivated, drain}) => [state, deactivated, drain?.state].join();
  return standing((await get(path("agent", {id: shown.id}))).agent) === standing(shown);
}

const post = (agent, what, body) => ["POST", path(`agent/${what}`, {id: agent.id}), body];

function drain(agent) {
  return {
    name: "Drain…",
    dialog: {
      title: `Drain ${exact(agent.id)}?`,
      paragraphs: ["No new tasks are scheduled on it, and its running tasks are stopped."],
      fields: [
        ["minutes", "Longest drain time in minutes (empty: each task's own)", {type: "number", min: 0, max: 1e7, step: "any"}],
        ["markGone", "Mark it gone once it is drained", {type: "checkbox"}],
      ],
      confirmLabel: "Drain agent",
    },
    request: ({minutes, markGone}) => post(agent, "drain", {markGone, ...(minutes === "" ? {} : {maxGracePeriod: enteredDuration(minutes, 60)})}),
    success: `${exact(agent.id)} is draining.`,
  };
}

function deactivate(agent) {
  return {
    name: "Deactivate…",
    dialog: {title: `Deactivate ${exact(agent.id)}?`, paragraphs: ["No new tasks are scheduled on it. Running tasks continue."], confirmLabel: "Deactivate agent"},
    request: () => post(agent, "deactivate"),
    success: `${exact(agent.id)} is deactivated.`,
  };
}

function reactivate(agent) {
  return {
    name: "Reactivate…",
    dialog: {
      title: `Reactivate ${exact(agent.id)}?`,
      paragraphs: ["Tasks can be scheduled on it again."],
      confirmLabel: "Reactivate agent",
    },
    request: () => post(agent, "reactivate"),
    success: `${exact(agent.id)} is reactivated.`,
  };
}

function gone(agent) {
  return {
    name: "Mark gone…",
    dialog: {
      title: `Mark ${exact(agent.id)} permanently gone?`,
      paragraphs: [
        "This cannot be undone: no agent can register with this ID again, and its reservations are released.",
        agent.state === "REGISTERED" ? "It is currently registered." : "It is currently unreachable.",
      ],
      confirmLabel: "Mark agent gone",
      tone: "bad",
    },
    request: () => post(agent, "gone"),
    success: `${exact(agent.id)} is marked gone.`,
  };
}
