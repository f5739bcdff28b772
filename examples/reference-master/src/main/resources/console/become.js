/**
 * Patches the DOM only where it differs from the new content, so that focus, selection,
 * scrolling and a half-typed word survive while the page is kept up to date, and a screen reader
 * announces only changes. Elements with different keys (data-key) are never reused for each other.
 */
import {present} from "./element.js";

const LISTENERS = ["onclick", "onsubmit", "oninput", "onchange"];

/** The user controls whether an element is expanded. */
const THEIRS = new Set(["open"]);

/** Patches an element's children to match these. */
export function show(parent, children) {
  const wanted = document.createElement("div");
  wanted.append(...present(children));
  becomeChildren(parent, wanted);
}

function becomeChildren(shown, wanted) {
  const next = [...wanted.childNodes];
  next.forEach((child, place) => {
    const there = shown.childNodes[place];
    if (there === undefined) {
      shown.append(child);
    } else if (isSame(there, child)) {
      become(there, child);
    } else {
      there.replaceWith(child);
    }
  });
  while (shown.childNodes.length > next.length) {
    shown.lastChild.remove();
  }
}

function isSame(there, wanted) {
  return there.nodeName === wanted.nodeName && there.dataset?.key === wanted.dataset?.key;
}

function become(there, wanted) {
  if (there.nodeType === Node.TEXT_NODE) {
    if (there.data !== wanted.data) there.data = wanted.data;
    return;
  }
  for (const {name} of [...there.attributes]) {
    if (!wanted.hasAttribute(name) && !THEIRS.has(name)) there.removeAttribute(name);
  }
  for (const {name, value} of wanted.attributes) {
    if (there.getAttribute(name) !== value && !THEIRS.has(name)) there.setAttribute(name, value);
  }
  LISTENERS.forEach(name => there[name] = wanted[name]);
  const typed = wanted.value; // a select loses its value with its children
  becomeChildren(there, wanted);
  if (there.matches("input, select") && there !== document.activeElement) there.value = typed;
}
