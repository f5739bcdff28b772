/** The agent list. The master searches, filters and paginates, because it may be long. */
import {element} from "./element.js";
import {get, path} from "./http.js";
import {link} from "./router.js";
import {agentState, table} from "./components.js";
import {number, pairs, rounded} from "./format.js";

const PAGE_SIZE = 50;
const DEBOUNCE_MILLIS = 250;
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

/** Filters are kept in the URL, so that results can be shared. */
function form(filters) {
  const field = (name, label, input) => element("label", null, element("span", null, label), input);
  const typed = (name, label, hint) => field(name, label,
    element("input", {name, type: "search", value: filters[name], placeholder: hint, autocomplete: "off", spellcheck: "false"}));
  return element("form", {class: "filters", role: "search", "data-key": "filters", oninput: debounce, onsubmit: submit},
    typed("search", "Search", "agent ID or host name"),
    field("state", "State", element("select", {name: "state"}, element("option", {value: ""}, "any"),
      STATES.map(state => element("option", {value: state, selected: state === filters.state}, state)))),
    typed("attribute", "Attribute", "rack=r1, or rack"),
    typed("machine", "Machine", "exact host name"));
}

let timer;

function debounce(event) {
  const form = event.currentTarget;
  clearTimeout(timer);
  timer = setTimeout(() => applyFilters(form), DEBOUNCE_MILLIS);
}

function submit(event) {
  event.preventDefault();
  clearTimeout(timer);
  applyFilters(event.currentTarget);
}

function applyFilters(form) {
  const wanted = Object.fromEntries(FILTERS.map(name => [name, form.elements[name].value.trim()]));
  if (form.isConnected) location.replace(link("agents", undefined, wanted));
}

function pager(filters, skip, {matching, agents}) {
  const last = Math.max(0, Math.ceil(matching / PAGE_SIZE) - 1) * PAGE_SIZE;
  const step = (name, skip, isPossible) => isPossible
    ? element("a", {href: link("agents", undefined, {...filters, skip: skip || undefined})}, name)
    : element("span", {class: "soft", "aria-hidden": "true"}, name);
  const shown = agents.length === 0 ? "none" : `${number(skip + 1)}–${number(skip + agents.length)}`;
  return element("nav", {class: "pager", "aria-label": "Pages of agents", "data-key": "pager"},
    element("span", {role: "status"}, `${shown} of ${number(matching)}`),
    step("First", 0, skip > 0), step("Previous", Math.max(0, skip - PAGE_SIZE), skip > 0),
    step("Next", skip + PAGE_SIZE, skip + agents.length < matching), step("Last", last, skip < last));
}
