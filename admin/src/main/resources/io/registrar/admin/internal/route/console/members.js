/** The storage's cluster members, if it has any, and the versions that the masters run. */
import {element} from "./element.js";
import {tryGet} from "./http.js";
import {orError, section, table} from "./components.js";
import {linkOn} from "./router.js";
import {elapsed, number} from "./format.js";
import {bytesOf} from "./value.js";

const TONES = {healthy: "good", behind: "warn", silent: "bad"};

export async function members(route, {master, status}) {
  const leader = master.leader === undefined ? undefined : await leaderRecord();
  return {
    title: "Cluster members",
    content: [membership(master, status), section("Versions", orError(status, status => versions(master, status, leader)))],
  };
}

/** The members as this master sees them. */
export function membership(master, status) {
  if (status instanceof Error) return orError(status);
  if (status.members !== undefined) {
    return [list(status), master.leader !== undefined && element("p", {class: "soft"}, "This is a standby's view; the leader's may be newer.")];
  }
  return element("p", null, status.state === "starting" ? "The storage is not open yet."
    : `The ${master.storage} storage has no member list, so a missing standby does not show here.`);
}

/** What the leader has written about itself; undefined without a copy, or if the kind is private. */
async function leaderRecord() {
  const base64 = (await tryGet("records?kind=master&id=leading")).records?.[0]?.base64;
  return base64 && JSON.parse(new TextDecoder().decode(bytesOf(base64)));
}

/** The console contacts no other master, so it knows only this one and the leader's record. */
function versions(master, status, leader) {
  const state = [status.state, status.inOrder ? "in order" : "not in order", status.neverLeads && "never leads"];
  return [
    table("versions", ["Master", "State", "Application", "Registrar"], [
      ["self", "this master", state.filter(Boolean).join(", "), status.applicationVersion ?? "–", status.release ?? "–"],
      leader && ["leader", element("a", {href: linkOn(master.leader)}, master.leader), "leading", leader.version || "–", "–"],
    ].filter(Boolean)),
    element("p", {class: "soft"}, "Each master's console shows its own versions, and ", element("code", null, "registrar status"), " those of all."),
  ];
}

function list({members}) {
  return table("members", ["Member", "Role", "Address", "Health", "Master"], members.map(member => [
    String(member.id),
    element("b", null, String(member.id)),
    member.role,
    member.address ?? "–",
    health(member),
    member.master && element("a", {href: linkOn(member.master)}, member.master),
  ]));
}

/** The position is not enough: a dead member keeps its last one. */
function health({state, lag, lastHeardMillis, position}) {
  if (state === undefined) return position === undefined ? "no contact" : `last seen at position ${number(position)}`;
  const more = [
    lag > 0 && `lag ${number(lag)}`,
    state === "silent" && lastHeardMillis !== undefined && `last contact ${elapsed(lastHeardMillis / 1000)} ago`,
  ].filter(Boolean);
  return element("span", {class: `state ${TONES[state] ?? ""}`}, [state, ...more].join(", "));
}
