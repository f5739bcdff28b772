/** The page header: this master, the leader, the age of a standby's copy, and the user. */
import {element} from "./element.js";
import {show} from "./become.js";
import {number, sentence, span} from "./words.js";
import {at, here, to} from "./place.js";

const PAGES = [
  ["overview", "Overview"],
  ["agents", "Agents"],
  ["maintenance", "Maintenance"],
  ["roles", "Quota and weights"],
  ["frameworks", "Frameworks"],
  ["history", "History"],
];

const byId = id => document.getElementById(id);

/** Marks the current page in the navigation. */
export function showPages() {
  const page = here().page;
  show(byId("pages"), PAGES.map(([name, title]) =>
    element("a", {href: to(name), "aria-current": name === page && "page"}, title)));
}

/** Shows this master's reported role. */
export function showMaster(master) {
  const place = master.hostname || location.host;
  const tone = master.leads ? "good" : "warn";
  show(byId("master"), [
    element("span", {class: `state ${tone}`}, master.leads ? "leads" : "stands by"),
    element("span", null, place),
    element("span", {class: "soft"}, `${location.host}, ${master.storage}${master.registry === "registry" ? "" : ` (${master.registry})`}`),
    who(master),
  ]);
  document.title = `${master.leads ? "leads" : "stands by"} · ${place} · Registrar`;
}

/**
 * Shows the age of a standby's copy, and the leader's address.
 *
 * @param summary the state summary, or the Problem
 */
export function showCopy(master, summary) {
  show(byId("notice"), master.leads ? [] : element("p", {class: "warn"},
    "This master stands by. ", copy(summary), leader(master)));
}

/** Marks the page as stale. Screen readers announce the failure once, and never its age. */
export function showSilence(problem, since) {
  show(byId("master"), element("span", {class: "state bad"}, "no answer"));
  show(byId("notice"), element("p", {class: "bad"},
    `${sentence(problem.message)} `,
    since && `What you see is ${span((Date.now() - since) / 1000)} old.`));
}

function copy(summary) {
  return summary instanceof Error ? "It has no copy of the records. "
    : `What you see is a copy, ${number(summary.ageMillis / 1000, 1)} s old. `;
}

function leader(master) {
  return master.leader === undefined ? sentence(master.noLeader)
    : element("span", null, "The leader is at ", toLeader(master), ".");
}

/** The same page at the leader. */
export function toLeader(master) {
  return element("a", {href: at(master.leader)}, master.leader);
}

function who(master) {
  if (master.caller !== undefined) {
    return element("span", {class: "soft"}, `you are ${master.caller.name}, ${master.caller.role}`);
  }
  return master.canLogIn && element("a", {href: "login"}, "Log in");
}
