import {harmless} from "./text.js";

/**
 * Creates elements. Other children become text, so record content is never parsed as markup.
 * Attributes that are functions are listeners, such as onclick; those that are false, null or
 * undefined are left out.
 */
export function element(name, attributes, ...children) {
  return populate(document.createElement(name), attributes, children);
}

/** Creates SVG elements. */
export function svgElement(name, attributes, ...children) {
  return populate(document.createElementNS("http://www.w3.org/2000/svg", name), attributes, children);
}

function populate(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (typeof value === "function") {
      node[name] = value;
    } else if (value !== false && value !== null && value !== undefined) {
      node.setAttribute(name, value === true ? "" : value);
    }
  }
  node.append(...flatten(children));
  return node;
}

/** Flattens nested children, dropping null, undefined and false. All text on a page passes here. */
export function flatten(children) {
  return [children].flat(Infinity).filter(child => child !== null && child !== undefined && child !== false)
    .map(child => typeof child === "string" ? harmless(child) : child);
}
