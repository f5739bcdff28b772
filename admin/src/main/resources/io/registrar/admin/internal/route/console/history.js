/** Who did what, the latest first. */
import {element} from "./element.js";
import {get, path} from "./http.js";
import {link} from "./router.js";
import {table, timestamp} from "./components.js";
import {number} from "./format.js";
import {ownLink} from "./pages.js";
import {recordLink} from "./records.js";

const DEFAULT_LIMIT = 100;
const MAX_SUBJECTS = 3;

export async function history({parameters}, {summary}) {
  const latest = Math.max(1, Number.parseInt(parameters.latest ?? DEFAULT_LIMIT, 10) || DEFAULT_LIMIT);
  const response = await get(path("history", {latest}));
  return {
    title: "History",
    content: [
      entries(response, summary),
      response.entries.length === latest && element("p", null,
        element("a", {href: link("history", undefined, {latest: latest * 5})}, `Show the latest ${number(latest * 5)}`)),
    ],
  };
}

/** Renders the entries of a response, which lists the oldest first. */
export function entries({entries}, {kinds = {}} = {}) {
  return table("entries", ["Time", "User", "Action", "Target", "Details"], [...entries].reverse().map(entry =>
    [String(entry.sequence), timestamp(entry.at), entry.principal, entry.action, subjects(entry, kinds), entry.detail]));
}

function subjects({subjectKind, subjects}, kinds) {
  const named = subjects.slice(0, MAX_SUBJECTS).map(id => {
    const href = ownLink(subjectKind, id) ?? (Object.hasOwn(kinds, subjectKind) && recordLink(subjectKind, id));
    return [href ? element("a", {href}, id) : id, " "];
  });
  return [named, subjects.length > MAX_SUBJECTS && `and ${number(subjects.length - MAX_SUBJECTS)} more`];
}
