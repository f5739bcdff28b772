/** The browser for records of any kind: #/records, #/records/KIND and #/records/KIND/ID. */
import {element} from "./element.js";
import {get, path} from "./http.js";
import {link} from "./router.js";
import {orError, step, table, tiles} from "./components.js";
import {filterForm, searchField} from "./filters.js";
import {count, number} from "./format.js";
import {preview, value} from "./value.js";

export async function records(route, {summary}) {
  if (!route.id) return {title: "Records", content: orError(summary, kindTiles)};
  const [kind, id] = route.id.split(/\/(.*)/s);
  return id ? one(kind, id) : list(kind, route.parameters);
}

export function recordLink(kind, id) {
  return `${link("records", kind)}/${encodeURIComponent(id)}`;
}

export function kindTiles({kinds}) {
  return tiles(Object.entries(kinds).map(([kind, size]) => [kind, number(size), link("records", kind)]));
}

async function list(kind, {search = "", after}) {
  const {kinds, records, more} = await get(path("records", {kind, search, after}));
  const size = Object.hasOwn(kinds, kind) ? kinds[kind] : 0;
  return {
    title: `Records of kind ${kind}`,
    content: [
      filterForm(wanted => link("records", kind, wanted), searchField("search", "Search", "part of an ID", search)),
      element("nav", {class: "pager", "aria-label": "Pages of records"},
        element("span", {role: "status"}, `Showing ${number(records.length)} of ${count(size, "record")}`),
        step("First", after && link("records", kind, {search})),
        step("Next", more && link("records", kind, {search, after: records.at(-1).id}))),
      table("records", ["ID", "Value"], records.map(record =>
        [record.id, element("a", {class: "id", href: recordLink(kind, record.id)}, record.id), preview(record)])),
    ],
  };
}

async function one(kind, id) {
  const {records: [record]} = await get(path("records", {kind, id}));
  return {
    title: `Record ${id}`,
    content: [
      element("p", null, element("a", {href: link("records", kind)}, `All records of kind ${kind}`)),
      record === undefined ? element("p", null, "There is no such record.") : value(record),
    ],
  };
}
