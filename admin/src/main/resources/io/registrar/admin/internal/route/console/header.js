/** The page header: this master, the leader, the age of a standby's copy, and the user. */
import {element} from "./element.js";
import {patch} from "./patch.js";
import {elapsed, number, sentence} from "./format.js";
import {ZONE} from "./time.js";
import {currentRoute, link, linkOn} from "./router.js";

const byId = id => document.getElementById(id);
let host = location.host;
let isUnconfirmed = false; // as the last read of the records has said

/** Marks the current page in the navigation. */
export function showPages(pages) {
  const page = currentRoute().page;
  patch(byId("pages"), pages.map(([name, title]) =>
    element("a", {href: link(name), "aria-current": name === page && "page"}, title)));
}

/** The tab's title has the state too, because an operator keeps a tab for each master. */
function showState(state, tone, ...more) {
  patch(byId("master"), [element("span", {class: `state ${tone}`}, state), element("span", null, host), more]);
  document.title = `${state} · ${host} · Registrar`;
}

/** Shows this master's reported role. */
export function showMaster(master) {
  host = master.hostname || location.host;
  const state = !master.leads ? "standby" : isUnconfirmed ? "unconfirmed leader" : "leader";
  showState(state, state === "leader" ? "good" : "warn",
    element("span", {class: "soft"}, `${location.host}, ${master.storage}${master.registry === "registry" ? "" : ` (${master.registry})`}`),
    element("span", {class: "soft"}, `times in ${ZONE}`),
    user(master));
}

/**
 * Shows why this master is not in order, the age of its records, and the leader's address.
 *
 * @param summary the counts of records, or the RequestError
 */
export function showNotices(master, summary, {trouble, neverLeads, storage}) {
  isUnconfirmed = master.leads && summary.ageMillis !== undefined;
  showMaster(master);
  patch(byId("notice"), [
    trouble && element("p", {class: "bad"}, `This master is not in order: ${trouble}.`),
    isUnconfirmed && element("p", {class: "warn"}, `This master cannot confirm that it still leads. Showing its records, ${age(summary)}.`),
    !master.leads && element("p", {class: "warn"}, `This master is a standby${neverLeads ? " that never leads" : ""}. `, copy(summary, storage), leader(master)),
  ].filter(Boolean));
}

/** Marks the page as stale. Screen readers announce the failure once, and never its age. */
export function showUnreachable(error, since) {
  showState("unreachable", "bad");
  patch(byId("notice"), element("p", {class: "bad"},
    `${sentence(error.message)} `,
    since && `Last updated ${elapsed((Date.now() - since) / 1000)} ago.`));
}

/** Says that the master does not let this user in, and gives the page to show. */
export function showDenied(error) {
  const state = error.status === 401 ? "logged out" : "not allowed";
  showState(state, "bad");
  patch(byId("notice"), []);
  return {title: sentence(state).slice(0, -1), content: element("p", null, `${sentence(error.message)} `, loginLink())};
}

const age = summary => `${number(summary.ageMillis / 1000, 1)} s old`;

/** A read that has failed does not show that there is no copy. Only the status does. */
function copy(summary, storage) {
  if (summary.ageMillis !== undefined) return `Showing a cached copy, ${age(summary)}. `;
  return storage !== undefined && storage.version === undefined ? "It has no copy of the records. " : "The age of its copy is unknown. ";
}

function leader(master) {
  return master.leader === undefined ? sentence(master.noLeader)
    : element("span", null, "The leader is at ", leaderLink(master), ".");
}

/** The same page at the leader. */
export function leaderLink(master) {
  return element("a", {href: linkOn(master.leader)}, master.leader);
}

function user(master) {
  if (master.caller !== undefined) {
    return element("span", {class: "soft"}, `logged in as ${master.caller.name} (${master.caller.role})`);
  }
  return master.canLogIn && loginLink();
}

/** A browser keeps the fragment through the redirect, and with it the page and its filters. */
export function loginLink() {
  return element("a", {href: "login" + location.hash}, "Log in");
}
