/** The agent list. The master searches, filters and paginates, because it may be long. */
import {element} from "./element.js";
import {get, path} from "./http.js";
import {link} from "./router.js";
import {step, table} from "./components.js";
import {field, filterForm, searchField} from "./filters.js";
import {number, pairs, rounded} from "./format.js";

const PAGE_SIZE = 50;
const STATES = ["registered", "unreachable", "gone", "deactivated", "draining", "drained"];
const FILTERS = ["search", "state", "attribute", "machine"];

export async function agents({parameters}) {
  const filters = Object.fromEntries(FILTERS.map(name => [name, parameters[name] ?? ""]));
  const skip = Math.max(0, Number.parseInt(parameters.skip ?? "0", 10) || 0);
  const found = await get(path("agents", {...filters, skip, limit: PAGE_SIZE}));
  return {
    title: "Agents",
    content: [
      form(filters),
      pager(filters, skip, found),
      table("agents", ["Agent", "State", "Machine", "Attributes", "Resources"], found.agents.map(agent => [
        agent.id,
        element("a", {href: link("agents", agent.id)}, agent.id),
        agentState(agent),
        element("a", {href: link("agents", undefined, {machine: agent.hostname})}, agent.hostname),
        pairs(agent.attributes).map(([name, value]) => attribute(name, value)),
        pairs(agent.resources).map(([name, amount]) => `${rounded(amount)} ${name}`).join(", "),
      ])),
    ],
  };
}

/** An attribute, linked to all agents that have it. */
export function attribute(name, value) {
  return [element("a", {class: "chip", href: link("agents", undefined, {attribute: `${name}=${value}`})}, `${name}=${value}`), " "];
}

/** An agent's state as text; the colour adds no information. */
export function agentState(agent) {
  const tones = {REGISTERED: "good", UNREACHABLE: "warn", GONE: "soft"};
  const scheduling = agent.drain ? agent.drain.state.toLowerCase() : agent.deactivated ? "deactivated" : undefined;
  return element("span", null, element("span", {class: `state ${tones[agent.state] ?? ""}`}, agent.state.toLowerCase()),
    scheduling && `, ${scheduling}`);
}

function form(filters) {
  const typed = (name, label, hint) => searchField(name, label, hint, filters[name]);
  return filterForm(wanted => link("agents", undefined, wanted),
    typed("search", "Search", "agent ID or host name"),
    field("State", element("select", {name: "state"}, element("option", {value: ""}, "any"),
      STATES.map(state => element("option", {value: state, selected: state === filters.state}, state)))),
    typed("attribute", "Attribute", "rack=r1, or rack"),
    typed("machine", "Machine", "exact host name"));
}

function pager(filters, skip, {matching, agents}) {
  const last = Math.max(0, Math.ceil(matching / PAGE_SIZE) - 1) * PAGE_SIZE;
  const to = (name, skip, isPossible) => step(name, isPossible && link("agents", undefined, {...filters, skip: skip || undefined}));
  const shown = agents.length === 0 ? "none" : `${number(skip + 1)}–${number(skip + agents.length)}`;
  return element("nav", {class: "pager", "aria-label": "Pages of agents", "data-key": "pager"},
    element("span", {role: "status"}, `${shown} of ${number(matching)}`),
    to("First", 0, skip > 0), to("Previous", Math.max(0, skip - PAGE_SIZE), skip > 0),
    to("Next", skip + PAGE_SIZE, skip + agents.length < matching), to("Last", last, skip < last));
}
