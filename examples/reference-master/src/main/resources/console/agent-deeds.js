/** The actions available for an agent in each state. */
import {path} from "./ask.js";

export function deedsOf(agent) {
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
    asks: {
      title: `Drain ${agent.id}?`,
      about: ["It is offered no new work, and its tasks are asked to end."],
      fields: [
        ["minutes", "Minutes that each task has to end; empty for as long as the task says", {type: "number", min: 0, step: 1}],
        ["markGone", "Mark it gone for good once it is empty", {type: "checkbox"}],
      ],
      yes: "Drain it",
    },
    does: ({minutes, markGone}) => post(agent, "drain", {markGone, ...(minutes === "" ? {} : {maxGracePeriod: `PT${minutes}M`})}),
    done: `${agent.id} is draining.`,
  };
}

function deactivate(agent) {
  return {
    name: "Deactivate…",
    asks: {title: `Deactivate ${agent.id}?`, about: ["It is offered no new work. What runs on it goes on."], yes: "Deactivate it"},
    does: () => post(agent, "deactivate"),
    done: `${agent.id} is offered no new work.`,
  };
}

function reactivate(agent) {
  return {
    name: "Reactivate…",
    asks: {
      title: `Reactivate ${agent.id}?`,
      about: ["It is offered work again." + (agent.drain ? " It is not drained any more." : "")],
      yes: "Reactivate it",
    },
    does: () => post(agent, "reactivate"),
    done: `${agent.id} is offered work again.`,
  };
}

function gone(agent) {
  return {
    name: "Mark gone…",
    asks: {
      title: `Mark ${agent.id} gone for good?`,
      about: [
        "This cannot be taken back: no agent will ever register under this id again, and what is reserved on it is given back.",
        agent.state === "REGISTERED" ? "It is registered at present." : "It is unreachable at present.",
      ],
      yes: "Mark it gone",
      tone: "bad",
    },
    does: () => post(agent, "gone"),
    done: `${agent.id} is gone.`,
  };
}
