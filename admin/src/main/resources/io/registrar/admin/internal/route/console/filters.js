/** Forms whose values are kept in the URL, so that results can be shared. */
import {element} from "./element.js";
import {replaceAddress, visit} from "./navigation.js";
import {exact, fromExact} from "./text.js";
import {inputValue, TIME_INPUT, ZONE} from "./time.js";

const DEBOUNCE_MILLIS = 250;
let timer;

/**
 * A refresh leaves the fields as they are. Only when the user goes to another address are they filled from it.
 *
 * @param address maps the values by name to the page that shows their results
 */
export function filterForm(address, ...fields) {
  const applyAfter = millis => event => {
    event.preventDefault();
    const form = event.currentTarget;
    const typedIn = visit();
    clearTimeout(timer);
    timer = setTimeout(() => form.isConnected && visit() === typedIn && replaceAddress(address(values(form))), millis);
  };
  return element("form", {
    class: "filters", role: "search", "data-key": `filters ${visit()}`, oninput: applyAfter(DEBOUNCE_MILLIS), onsubmit: applyAfter(0),
  }, fields);
}

/** @param choices each [value, text]; a value in the URL that is none of them is shown too */
export function choiceField(name, label, choices, chosen) {
  const all = [["", "any"], ...choices];
  if (!all.some(([value]) => value === chosen)) all.push([chosen, `${exact(chosen)} (unknown)`]);
  return field(label, element("select", {name},
    all.map(([value, text]) => element("option", {value, "data-key": value, selected: value === chosen}, text))));
}

export function timeField(name, label, iso) {
  return field(`${label} (${ZONE})`, element("input", {name, ...TIME_INPUT, value: inputValue(iso)}));
}

function field(label, input) {
  return element("label", null, element("span", null, label), input);
}

/** It takes an ID as the console shows it. */
export function searchField(name, label, hint, value) {
  return field(label, element("input", {name, type: "search", value: exact(value), placeholder: hint, autocomplete: "off", spellcheck: "false"}));
}

function values(form) {
  return Object.fromEntries([...form.elements].map(input => [input.name, valueOf(input)]));
}

/** A time goes into the URL with its offset, so that it means the same in every zone. */
function valueOf(input) {
  if (input.type === "datetime-local") return input.value !== "" && input.validity.valid ? new Date(input.value).toISOString() : "";
  return fromExact(input.name === "id" ? input.value : input.value.trim()); // a blank makes another ID
}
