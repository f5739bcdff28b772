/**
 * Patches the DOM only where it differs from the new content, so that focus, selection,
 * scrolling and a half-typed word survive while the page is kept up to date, and a screen reader
 * announces only changes. Elements are matched by their keys (data-key), or else by position.
 */
import {flatten} from "./element.js";

const LISTENERS = ["onclick", "onsubmit", "oninput", "onchange"];

/** The user controls whether an element is expanded, and what a field holds. To reset a form, give it another key. */
const USER_CONTROLLED = new Set(["open", "value", "selected"]);

/** Patches an element's children to match these. */
export function patch(parent, children) {
  const wanted = document.createElement("div");
  wanted.append(...flatten(children));
  patchChildren(parent, wanted);
}

function patchChildren(shown, wanted) {
  const next = [...wanted.childNodes];
  const keys = new Set(next.map(keyOf));
  const keyed = new Map();
  for (const child of [...shown.children].filter(child => keyOf(child) !== undefined)) {
    if (keys.has(keyOf(child))) keyed.set(keyOf(child), child); else child.remove();
  }
  let current = shown.firstChild;
  const dropCurrent = () => {
    const following = current.nextSibling;
    current.remove();
    current = following;
  };
  for (const child of next) {
    const key = keyOf(child);
    const known = key === undefined ? current : keyed.get(key);
    keyed.delete(key);
    if (!known || !isSame(known, child)) {
      if (key === undefined && current && keyOf(current) === undefined) dropCurrent();
      shown.insertBefore(child, current);
      continue;
    }
    while (current !== known && keyOf(current) === undefined) dropCurrent();
    if (current === known) current = current.nextSibling; else shown.insertBefore(known, current); // only a new order moves one
    patchNode(known, child);
  }
  while (current) dropCurrent();
}

function keyOf(node) {
  return node.dataset?.key;
}

function isSame(current, wanted) {
  return current.nodeName === wanted.nodeName && keyOf(current) === keyOf(wanted);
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
  patchChildren(current, wanted);
}
