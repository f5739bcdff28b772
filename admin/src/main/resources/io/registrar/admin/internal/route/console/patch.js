/**
 * Patches the DOM only where it differs from the new content, so that focus, selection,
 * scrolling and a half-typed word survive while the page is kept up to date, and a screen reader
 * announces only changes. Elements with different keys (data-key) are never reused for each other.
 */
import {flatten} from "./element.js";

const LISTENERS = ["onclick", "onsubmit", "oninput", "onchange"];

/** The user controls whether an element is expanded. */
const USER_CONTROLLED = new Set(["open"]);

/** Patches an element's children to match these. */
export function patch(parent, children) {
  const wanted = document.createElement("div");
  wanted.append(...flatten(children));
  patchChildren(parent, wanted);
}

function patchChildren(shown, wanted) {
  const next = [...wanted.childNodes];
  next.forEach((child, index) => {
    const current = shown.childNodes[index];
    if (current === undefined) {
      shown.append(child);
    } else if (isSame(current, child)) {
      patchNode(current, child);
    } else {
      current.replaceWith(child);
    }
  });
  while (shown.childNodes.length > next.length) {
    shown.lastChild.remove();
  }
}

function isSame(current, wanted) {
  return current.nodeName === wanted.nodeName && current.dataset?.key === wanted.dataset?.key;
}

function patchNode(current, wanted) {
  if (current.nodeType === Node.TEXT_NODE) {
    if (current.data !== wanted.data) current.data = wanted.data;
    return;
  }
  for (const {name} of [...current.attributes]) {
    if (!wanted.hasAttribute(name) && !USER_CONTROLLED.has(name)) current.removeAttribute(name);
  }
  for (const {name, value} of wanted.attributes) {
    if (current.getAttribute(name) !== value && !USER_CONTROLLED.has(name)) current.setAttribute(name, value);
  }
  LISTENERS.forEach(name => current[name] = wanted[name]);
  const typed = wanted.value; // a select loses its value with its children
  patchChildren(current, wanted);
  if (current.matches("input, select") && current !== document.activeElement) current.value = typed;
}
