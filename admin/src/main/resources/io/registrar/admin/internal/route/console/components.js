/** Reusable page components. */
import {element} from "./element.js";
import {number} from "./format.js";
import {exact} from "./text.js";
import {ago, time} from "./time.js";

/** A page section with a heading. */
export function section(title, ...content) {
  return element("section", {"data-key": title}, element("h2", null, title), content);
}

/** Renders a response or its error, so that an unknown value never appears as zero. */
export function orError(response, render) {
  if (!(response instanceof Error)) return render(response);
  return element("p", {class: "soft"}, response.isLeaderOnly ? "Available only on the leader." : `Unavailable: ${response.message}.`);
}

/** Numbers with their names: [name, text, address or nothing, tone or nothing]. */
export function tiles(numbers) {
  return element("dl", {class: "tiles"}, numbers.map(([name, text, address, tone]) =>
    element("div", null, element("dt", null, name),
      element("dd", {class: tone}, address ? element("a", {href: address}, text) : text))));
}

/** A list of names and values. */
export function properties(rows) {
  return element("dl", {class: "facts"}, rows.filter(([, value]) => value !== undefined).map(([name, value]) =>
    [element("dt", null, name), element("dd", null, value)]));
}

/**
 * A table. On a narrow screen each row becomes a block, in which each value has its column's name;
 * ARIA roles keep it a table for screen readers.
 *
 * @param caption a description for screen readers
 * @param rows each with its key first, then a value a column
 */
export function table(caption, columns, rows) {
  if (rows.length === 0) return element("p", {class: "soft"}, `No ${caption}.`);
  return element("table", {role: "table", "data-key": caption},
    element("caption", {class: "sr-only"}, caption),
    element("thead", {role: "rowgroup"}, element("tr", {role: "row"},
      columns.map(name => element("th", {role: "columnheader", scope: "col"}, name)))),
    element("tbody", {role: "rowgroup"}, rows.map(([key, ...values]) =>
      element("tr", {role: "row", "data-key": key}, values.map((value, index) =>
        element("td", {role: "cell", "data-name": columns[index]}, element("div", null, value)))))));
}

/** A time, and how long ago that was. */
export function timestamp(iso) {
  const relative = ago(iso);
  return element("span", null, element("time", {datetime: iso}, time(iso)), " ", relative && element("span", {class: "soft relative"}, `(${relative})`));
}

/** An ID or a name, as a link if it has an address. */
export function named(name, href) {
  return element(href ? "a" : "span", {class: "id", href: href || undefined}, exact(name));
}

/**
 * The place of a page in its list, and links to the others.
 *
 * @param position how many items come before it
 * @param shown how many it has
 * @param addresses of the first, the previous, the next and the last page
 */
export function pager(what, {position, matching}, shown, [first, previous, next, last]) {
  const hasMore = position + shown < matching;
  return element("nav", {class: "pager", "aria-label": `Pages of ${what}`, "data-key": "pager"},
    element("span", {role: "status"}, `${shown === 0 ? "none" : `${number(position + 1)}–${number(position + shown)}`} of ${number(matching)}`),
    step("First", position > 0 && first), step("Previous", position > 0 && (shown > 0 ? previous : last)),
    step("Next", hasMore && (shown > 0 ? next : first)), step("Last", hasMore && last));
}

/** The same for a list in the order of its IDs. A route takes the parameters of idPage. */
export function idPager(what, response, ids, address) {
  return pager(what, response, ids.length, [{}, {before: ids[0]}, {after: ids.at(-1)}, {page: "last"}].map(address));
}

/** The query for the page that an idPager has linked to. */
export function idPage({after, before, page}) {
  return page === "last" ? "&before=" : "&" + new URLSearchParams(before ? {before} : {counted: true, ...(after && {after})});
}

/** A link of a pager, or only its name if there is no such page. */
function step(name, address) {
  return address ? element("a", {href: address}, name) : element("span", {class: "soft", "aria-hidden": "true"}, name);
}
