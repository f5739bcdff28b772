/** Small plots of the last hour. */
import {drawn, element} from "./element.js";
import {rough, span} from "./words.js";

const WIDTH = 360;
const HEIGHT = 60;
const LEAST_MILLIS = 600_000;

/**
 * Plots series with at least one sample. A missing sample is a gap, not a zero.
 *
 * @param unit what the numbers count, such as "ms"; may be empty
 * @param at when each of them was taken
 * @param lines names with their numbers
 */
export function plot(title, unit, at, lines) {
  const all = lines.flatMap(([, values]) => values).filter(value => value !== null);
  const most = Math.max(...all, 0);
  const shownMillis = Math.max(LEAST_MILLIS, Date.now() - Date.parse(at[0]));
  const shown = span(shownMillis / 1000);
  const said = lines.map(([name, values]) => `${name} ${latest(values, unit)}`.trim()).join(", ");
  const heard = `${title}: now ${said}; at most ${rough(most)} ${unit} in the last ${shown}`;
  return element("figure", {"data-key": title},
    element("figcaption", null, element("span", null, title), element("b", null, said)),
    drawn("svg", {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img", "aria-label": heard},
      drawn("path", {class: "base", d: `M0 ${HEIGHT}H${WIDTH}`}),
      lines.map(([, values], place) => drawn("path", {class: `line line-${place}`, d: drawing(at, values, most, shownMillis)}))),
    element("p", {class: "axis", "aria-hidden": "true"},
      element("span", null, `${shown} ago`),
      element("span", null, `at most ${rough(most)} ${unit}`),
      element("span", null, "now")));
}

function latest(values, unit) {
  const last = values.at(-1) ?? null;
  return last === null ? "–" : `${rough(last)} ${unit}`.trim();
}

function drawing(at, values, most, shownMillis) {
  const now = Date.now();
  let drawing = "";
  let pen = "M";
  values.forEach((value, place) => {
    if (value === null) {
      pen = "M";
      return;
    }
    const x = WIDTH * (1 - (now - Date.parse(at[place])) / shownMillis);
    const y = HEIGHT - 2 - (most === 0 ? 0 : (HEIGHT - 4) * value / most);
    drawing += pen + x.toFixed(1) + " " + y.toFixed(1);
    if (pen === "M") drawing += "h1"; // makes an isolated sample visible
    pen = "L";
  });
  return drawing;
}
