/** Who did what, the latest first. */
import {element} from "./element.js";
import {get, path} from "./http.js";
import {link} from "./router.js";
import {named, pager, table, timestamp} from "./components.js";
import {choiceField, filterForm, searchField, timeField} from "./filters.js";
import {number} from "./format.js";
import {hostsOf, plainHost} from "./hosts.js";
import {ownEntry, ownLink} from "./pages.js";
import {recordLink} from "./records.js";

const PAGE_SIZE = 100;
const MAX_SUBJECTS = 3;
const FILTERS = ["kind", "id", "caller", "since", "until"];

export async function history({parameters}) {
  const filters = Object.fromEntries(FILTERS.map(name => [name, parameters[name] ?? ""]));
  const {before, after} = parameters;
  const response = await get(path("history", {...filters, before, after, latest: PAGE_SIZE}));
  const {entries: shown, matching, position} = response;
  const pages = [{}, {after: shown.at(-1)?.sequence}, {before: shown[0]?.sequence}, {after: 0}];
  return {
    title: "History",
    content: [
      filterForm(wanted => link("history", undefined, wanted),
        choiceField("kind", "Kind", response.kinds.filter(Boolean).map(kind => [kind, kind]), filters.kind),
        searchField("id", "ID", "exact ID", filters.id),
        searchField("caller", "User", "exact name", filters.caller),
        timeField("since", "From", filters.since),
        timeField("until", "Before", filters.until)),
      pager("history", {matching, position: matching - position - shown.length}, shown.length,
        pages.map(page => link("history", undefined, {...filters, ...page}))),
      entries(response, filters.id),
    ],
  };
}

/**
 * Renders the entries of a response, which lists the oldest first.
 *
 * @param wanted the ID that the user looks for, which is never folded away
 */
export function entries({entries, existing}, wanted = "") {
  const records = new Set(existing);
  return table("entries", ["Time", "User", "Action", "Target", "Details"], entries.map(ownEntry).reverse().map(entry =>
    [String(entry.sequence), timestamp(entry.at), named(entry.principal), entry.action, subjects(entry, records, wanted), entry.detail]));
}

/** Only a subject that is a record now has a page to link to. */
function subjects({subjectKind, subjects}, records, wanted) {
  const isWanted = id => id === wanted || subjectKind === "machine" && hostsOf(id).includes(plainHost(wanted));
  const all = [...subjects.filter(isWanted), ...subjects.filter(id => !isWanted(id))].map(id =>
    [named(id, records.has(`${subjectKind}/${id}`) && (ownLink(subjectKind, id) ?? recordLink(subjectKind, id))), " "]);
  return [all.slice(0, MAX_SUBJECTS), all.length > MAX_SUBJECTS
    && element("details", null, element("summary", null, `and ${number(all.length - MAX_SUBJECTS)} more`), all.slice(MAX_SUBJECTS))];
}
