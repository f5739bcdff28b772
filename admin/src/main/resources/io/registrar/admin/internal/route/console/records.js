/** The browser for records of any kind: #/records, #/records/KIND and #/records/KIND/ID. */
import {element} from "./element.js";
import {get, path, tryGet} from "./http.js";
import {link} from "./router.js";
import {idPage, idPager, named, orError, section, table, tiles} from "./components.js";
import {filterForm, searchField} from "./filters.js";
import {number} from "./format.js";
import {exact} from "./text.js";
import {preview, value} from "./value.js";

const SET_ASIDE = "registrar-set-aside";

export async function records(route, {summary}) {
  if (!route.id) return {title: "Records", content: summary instanceof Error ? orError(summary) : await allKinds(summary)};
  const [kind, id] = route.id.split(/\/(.*)/s);
  return id ? one(kind, id) : list(kind, route.parameters);
}

export function recordLink(kind, id) {
  return `${link("records", kind)}/${encodeURIComponent(id)}`;
}

/** The application's kinds, and a warning if records are set aside. */
export function kindTiles({kinds}) {
  const shown = Object.keys(kinds).filter(kind => !isBookkeeping(kind)).map(kind => tile(kind, kinds));
  if (kinds[SET_ASIDE] > 0) shown.push(["set aside", number(kinds[SET_ASIDE]), link("records", SET_ASIDE), "warn"]);
  return shown.length > 0 ? tiles(shown) : element("p", {class: "soft"}, "The application has no records.");
}

function isBookkeeping(kind) {
  return kind === "master" || kind === "audit" || kind.startsWith("registrar-");
}

function tile(kind, kinds) {
  return [kind, number(kinds[kind]), link("records", kind)];
}

async function allKinds({kinds}) {
  const ours = Object.keys(kinds).filter(kind => isBookkeeping(kind) && kind !== SET_ASIDE);
  const aside = kinds[SET_ASIDE] > 0 ? await tryGet(path("records", {kind: SET_ASIDE, limit: 10})) : {records: []};
  return [
    section("The application's records", kindTiles({kinds})),
    section("Set aside", orError(aside, setAside)),
    section("Registrar's own records", tiles(ours.map(kind => tile(kind, kinds)))),
  ];
}

/** The ID of such a record is its former kind and ID, then '#' and a digest. */
function setAside({records, more}) {
  return [
    records.length === 0 ? element("p", {class: "soft"}, "Nothing is set aside.") : table("records set aside", ["Record", "Value"], records.map(record =>
      [record.id, named(record.id.replace(/#[^#~]*$|(~)[^#~]*$/, (all, copy) => copy ? " (copy)" : ""), recordLink(SET_ASIDE, record.id)), preview(record)])),
    more && element("p", null, element("a", {href: link("records", SET_ASIDE)}, "All that are set aside")),
  ];
}

async function list(kind, {search = "", ...place}) {
  const response = await get(path("records", {kind, search}) + idPage(place));
  const {records} = response;
  return {
    title: `Records of kind ${kind}`,
    content: [
      filterForm(wanted => link("records", kind, wanted), searchField("search", "Search", "part of an ID", search)),
      idPager("records", response, records.map(record => record.id), page => link("records", kind, {search, ...page})),
      table("records", ["ID", "Value"], records.map(record =>
        [record.id, named(record.id, recordLink(kind, record.id)), preview(record)])),
    ],
  };
}

async function one(kind, id) {
  const {records: [record]} = await get(path("records", {kind, id}));
  return {
    title: `Record ${exact(id)}`,
    content: [
      element("p", null, element("a", {href: link("records", kind)}, `All records of kind ${kind}`)),
      record === undefined ? element("p", null, "There is no such record.") : value(record),
    ],
  };
}
