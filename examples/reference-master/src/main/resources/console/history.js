/** Who did what, the latest first. */
import {element} from "./element.js";
import {ask, path} from "./ask.js";
import {to} from "./place.js";
import {moment, table} from "./part.js";
import {number} from "./words.js";

const AT_FIRST = 100;
const NAMED = 3;

export async function history({parameters}) {
  const latest = Math.max(1, Number.parseInt(parameters.latest ?? AT_FIRST, 10) || AT_FIRST);
  const answer = await ask(path("history", {latest}));
  return {
    title: "History",
    content: [
      entries(answer),
      answer.entries.length === latest && element("p", null,
        element("a", {href: to("history", undefined, {latest: latest * 5})}, `The latest ${number(latest * 5)}`)),
    ],
  };
}

/** Renders the entries of a response, which lists the oldest first. */
export function entries({entries}) {
  return table("entries", ["When", "Who", "What", "To", "More"], [...entries].reverse().map(entry =>
    [String(entry.sequence), moment(entry.at), entry.principal, entry.action, subjects(entry), entry.detail]));
}

function subjects({subjectKind, subjects}) {
  const named = subjects.slice(0, NAMED).map(id =>
    [subjectKind === "agent" ? element("a", {href: to("agents", id)}, id) : id, " "]);
  return [named, subjects.length > NAMED && `and ${number(subjects.length - NAMED)} more`];
}
