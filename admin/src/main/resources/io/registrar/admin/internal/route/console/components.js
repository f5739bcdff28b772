/** Reusable page components. */
import {element} from "./element.js";
import {ago, time} from "./format.js";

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
  return element("table", {role: "table"},
    element("caption", {class: "sr-only"}, caption),
    element("thead", {role: "rowgroup"}, element("tr", {role: "row"},
      columns.map(name => element("th", {role: "columnheader", scope: "col"}, name)))),
    element("tbody", {role: "rowgroup"}, rows.map(([key, ...values]) =>
      element("tr", {role: "row", "data-key": key}, values.map((value, index) =>
        element("td", {role: "cell", "data-name": columns[index]}, element("div", null, value)))))));
}

/** A time, and how long ago that was. */
export function timestamp(iso) {
  return element("time", {datetime: iso, title: time(iso)}, ago(iso));
}

/** A link of a pager, or only its name if there is no such page. */
export function step(name, address) {
  return address ? element("a", {href: address}, name) : element("span", {class: "soft", "aria-hidden": "true"}, name);
}
