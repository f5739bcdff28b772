/** The storage's cluster members, if it has any. */
import {element} from "./element.js";
import {table} from "./components.js";
import {linkOn} from "./router.js";
import {elapsed, number} from "./format.js";

const TONES = {healthy: "good", behind: "warn", silent: "bad"};

export function members({members}) {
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
