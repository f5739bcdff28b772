/** The page header: this master, the leader, the age of a standby's copy, and the user. */
import {element} from "./element.js";
import {patch} from "./patch.js";
import {elapsed, number, sentence} from "./format.js";
import {ZONE} from "./time.js";
import {currentRoute, link, linkOn} from "./router.js";

const byId = id => document.getElementById(id);

/** Marks the current page in the navigation. */
export function showPages(pages) {
  const page = currentRoute().page;
  patch(byId("pages"), pages.map(([name, title]) =>
    element("a", {href: link(name), "aria-current": name === page && "page"}, title)));
}

/** Shows this master's reported role. */
export function showMaster(master) {
  const host = master.hostname || location.host;
  const tone = master.leads ? "good" : "warn";
  patch(byId("master"), [
    element("span", {class: `state ${tone}`}, master.leads ? "leader" : "standby"),
    element("span", null, host),
    element("span", {class: "soft"}, `${location.host}, ${master.storage}${master.registry === "registry" ? "" : ` (${master.registry})`}`),
    element("span", {class: "soft"}, `times in ${ZONE}`),
    user(master),
  ]);
  document.title = `${master.leads ? "leader" : "standby"} · ${host} · Registrar`;
}

/**
 * Shows why this master is not in order, the age of a standby's copy, and the leader's address.
 *
 * @param summary the counts of records, or the RequestError
 */
export function showNotices(master, summary, {trouble, neverLeads}) {
  patch(byId("notice"), [
    trouble && element("p", {class: "bad"}, `This master is not in order: ${trouble}.`),
    !master.leads && element("p", {class: "warn"}, `This master is a standby${neverLeads ? " that never leads" : ""}. `, copy(summary), leader(master)),
  ].filter(Boolean));
}

/** Marks the page as stale. Screen readers announce the failure once, and never its age. */
export function showUnreachable(error, since) {
  patch(byId("master"), element("span", {class: "state bad"}, "unreachable"));
  patch(byId("notice"), element("p", {class: "bad"},
    `${sentence(error.message)} `,
    since && `Last updated ${elapsed((Date.now() - since) / 1000)} ago.`));
}

function copy(summary) {
  return summary instanceof Error ? "It has no copy of the records. "
    : `Showing a cached copy, ${number(summary.ageMillis / 1000, 1)} s old. `;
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
