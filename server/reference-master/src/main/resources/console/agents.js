/** The agent list. The master searches, filters and paginates, because it may be long. */
import {element} from "./element.js";
import {get, path} from "./http.js";
import {link} from "./router.js";
import {idPage, idPager, named, table} from "./components.js";
import {choiceField, filterForm, searchField} from "./filters.js";
import {amounts, pairs} from "./format.js";
import {exact} from "./text.js";

const PAGE_SIZE = 50;
const STATES = ["registered", "unreachable", "gone", "deactivated", "draining", "drained", "draining_or_drained"];
const FILTERS = ["search", "state", "attribute", "machine"];

export async function agents({parameters}) {
  const filters = Object.fromEntries(FILTERS.map(name => [name, parameters[name] ?? ""]));
  const found = await get(path("agents", {...filters, limit: PAGE_SIZE}) + idPage(parameters));
  return {
    title: "Agents",
    content: [
      form(filters),
      idPager("agents", found, found.agents.map(agent => agent.id), page => link("agents", undefined, {...filters, ...page})),
      table("agents", ["Agent", "State", "Machine", "Attributes", "Resources"], found.agents.map(agent => [
        agent.id,
        named(agent.id, link("agents", agent.id)),
        agentState(agent),
        named(agent.hostname, link("agents", undefined, {machine: agent.hostname})),
        pairs(agent.attributes).map(([name, value]) => attribute(name, value)),
        amounts(agent.resources),
      ])),
    ],
  };
}

/** An attribute, linked to all agents that have it. */
export function attribute(name, value) {
  return [element("a", {class: "chip", href: link("agents", undefined, {attribute: `${name}=${value}`})}, `${exact(name)}=${exact(value)}`), " "];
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
    choiceField("state", "State", STATES.map(state => [state, state.replaceAll("_", " ")]), filters.state.toLowerCase()),
    typed("attribute", "Attribute", "rack=r1, or rack"),
    typed("machine", "Machine", "exact host name"));
}
