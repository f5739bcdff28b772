/** The members that keep the registry, where the storage has any. */
import {element} from "./element.js";
import {table} from "./part.js";
import {at} from "./place.js";
import {number, span} from "./words.js";

const TONES = {healthy: "good", behind: "warn", silent: "bad"};

export function members({members}) {
  return table("members", ["Member", "Role", "Address", "Health", "Master"], members.map(member => [
    String(member.id),
    element("b", null, String(member.id)),
    member.role,
    member.address ?? "not known here",
    health(member),
    member.master && element("a", {href: at(member.master)}, member.master),
  ]));
}

/** The leader's assessment. The position is not enough: a dead member keeps its last one. */
function health({state, lag, lastHeardMillis, position}) {
  if (state === undefined) return position === undefined ? "not heard" : `last seen at position ${number(position)}`;
  const more = [
    lag > 0 && `${number(lag)} behind`,
    state === "silent" && lastHeardMillis !== undefined && `last heard ${span(lastHeardMillis / 1000)} ago`,
  ].filter(Boolean);
  return element("span", {class: `state ${TONES[state] ?? ""}`}, [state, ...more].join(", "));
}
