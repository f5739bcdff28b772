/** The storage's cluster members, if it has any. */
import {element} from "./element.js";
import {tryGet} from "./http.js";
import {orError, table} from "./components.js";
import {linkOn} from "./router.js";
import {elapsed, number} from "./format.js";

const TONES = {healthy: "good", behind: "warn", silent: "bad"};

export async function members(route, {master}) {
  return {title: "Cluster members", content: await membership(master, await tryGet("status"))};
}

/** The status tells whether there is a list to ask for. A standby leaves the answer to its leader. */
export async function membership(master, status) {
  if (status instanceof Error) return orError(status);
  if (status.members !== undefined || master.leader !== undefined) return orError(await tryGet("members"), list);
  return element("p", null, status.state === "starting" ? "The storage is not open yet." : `The ${master.storage} storage has no member list.`);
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

/** The leader's assessment. The position is not enough: a dead member keeps its last one. */
function health({state, lag, lastHeardMillis, position}) {
  if (state === undefined) return position === undefined ? "no contact" : `last seen at position ${number(position)}`;
  const more = [
    lag > 0 && `lag ${number(lag)}`,
    state === "silent" && lastHeardMillis !== undefined && `last contact ${elapsed(lastHeardMillis / 1000)} ago`,
  ].filter(Boolean);
  return element("span", {class: `state ${TONES[state] ?? ""}`}, [state, ...more].join(", "));
}
