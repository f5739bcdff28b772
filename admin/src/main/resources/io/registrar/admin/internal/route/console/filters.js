/** Forms whose values are kept in the URL, so that results can be shared. */
import {element} from "./element.js";
import {inputValue, TIME_INPUT, ZONE} from "./time.js";

const DEBOUNCE_MILLIS = 250;
let timer;

/** @param address maps the values by name to the page that shows their results */
export function filterForm(address, ...fields) {
  const applyAfter = millis => event => {
    event.preventDefault();
    const form = event.currentTarget;
    clearTimeout(timer);
    timer = setTimeout(() => form.isConnected && location.replace(address(values(form))), millis);
  };
  return element("form", {
    class: "filters", role: "search", "data-key": address({}), oninput: applyAfter(DEBOUNCE_MILLIS), onsubmit: applyAfter(0),
  }, fields);
}

export function timeField(name, label, iso) {
  return field(`${label} (${ZONE})`, element("input", {name, ...TIME_INPUT, value: inputValue(iso)}));
}

export function field(label, input) {
  return element("label", null, element("span", null, label), input);
}

export function searchField(name, label, hint, value) {
  return field(label, element("input", {name, type: "search", value, placeholder: hint, autocomplete: "off", spellcheck: "false"}));
}

function values(form) {
  return Object.fromEntries([...form.elements].map(input => [input.name, valueOf(input)]));
}

/** A time goes into the URL with its offset, so that it means the same in every zone. */
function valueOf(input) {
  if (input.type === "datetime-local" && input.value !== "") return new Date(input.value).toISOString();
  return input.name === "id" ? input.value : input.value.trim(); // a blank makes another ID
}
