/**
 * Creates elements. Other children become text, so record content is never parsed as markup.
 * Attributes that are functions are listeners, such as onclick; those that are false, null or
 * undefined are left out.
 */
export function element(name, attributes, ...children) {
  return filled(document.createElement(name), attributes, children);
}

/** Creates SVG elements. */
export function drawn(name, attributes, ...children) {
  return filled(document.createElementNS("http://www.w3.org/2000/svg", name), attributes, children);
}

function filled(made, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (typeof value === "function") {
      made[name] = value;
    } else if (value !== false && value !== null && value !== undefined) {
      made.setAttribute(name, value === true ? "" : value);
    }
  }
  made.append(...present(children));
  return made;
}

/** Flattens nested children, dropping null, undefined and false. */
export function present(children) {
  return [children].flat(Infinity).filter(child => child !== null && child !== undefined && child !== false);
}
