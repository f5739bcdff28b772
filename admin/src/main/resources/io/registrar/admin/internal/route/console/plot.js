/** Small plots of the last hour. */
import {element, svgElement} from "./element.js";
import {elapsed, rounded} from "./format.js";

const WIDTH = 360;
const HEIGHT = 60;
const MIN_RANGE_MILLIS = 600_000;

/**
 * Plots series with at least one sample. A missing sample is a gap, not a zero.
 *
 * @param unit what the numbers count, such as "ms"; may be empty
 * @param at when each of them was taken
 * @param lines names with their numbers
 */
export function plot(title, unit, at, lines) {
  const all = lines.flatMap(([, values]) => values).filter(value => value !== null);
  const max = Math.max(...all, 0);
  const shownMillis = Math.max(MIN_RANGE_MILLIS, Date.now() - Date.parse(at[0]));
  const shown = elapsed(shownMillis / 1000);
  const legend = lines.map(([name, values]) => `${name} ${latest(values, unit)}`.trim()).join(", ");
  const description = `${title}: now ${legend}; max ${rounded(max)} ${unit} in the last ${shown}`;
  return element("figure", {"data-key": title},
    element("figcaption", null, element("span", null, title), element("b", null, legend)),
    svgElement("svg", {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img", "aria-label": description},
      svgElement("path", {class: "base", d: `M0 ${HEIGHT}H${WIDTH}`}),
      lines.map(([, values], index) => svgElement("path", {class: `line line-${index}`, d: drawing(at, values, max, shownMillis)}))),
    element("p", {class: "axis", "aria-hidden": "true"},
      element("span", null, `${shown} ago`),
      element("span", null, `max ${rounded(max)} ${unit}`),
      element("span", null, "now")));
}

function latest(values, unit) {
  const last = values.at(-1) ?? null;
  return last === null ? "–" : `${rounded(last)} ${unit}`.trim();
}

function drawing(at, values, max, shownMillis) {
  const now = Date.now();
  let drawing = "";
  let pen = "M";
  values.forEach((value, index) => {
    if (value === null) {
      pen = "M";
      return;
    }
    const x = WIDTH * (1 - (now - Date.parse(at[index])) / shownMillis);
    const y = HEIGHT - 2 - (max === 0 ? 0 : (HEIGHT - 4) * value / max);
    drawing += pen + x.toFixed(1) + " " + y.toFixed(1);
    if (pen === "M") drawing += "h1"; // makes an isolated sample visible
    pen = "L";
  });
  return drawing;
}
