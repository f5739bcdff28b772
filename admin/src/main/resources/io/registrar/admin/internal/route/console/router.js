/** The location within the console, taken from the URL fragment, such as #/history?kind=agent. */
export function currentRoute() {
  const [path, query] = location.hash.replace(/^#\/?/, "").split(/\?(.*)/s);
  const [page, ...rest] = path.split("/");
  return {
    page: page || "overview",
    id: rest.length > 0 ? decoded(rest.join("/")) : undefined,
    parameters: Object.fromEntries(new URLSearchParams(query ?? "")),
  };
}

/** The address of a page, or of one thing on it. */
export function link(page, id, parameters) {
  const given = Object.entries(parameters ?? {}).filter(([, value]) => value !== undefined && value !== "");
  return "#/" + page + (id === undefined ? "" : "/" + encodeURIComponent(id))
    + (given.length > 0 ? "?" + new URLSearchParams(given) : "");
}

/** The same page on another master's console. Only web addresses become links. */
export function linkOn(master) {
  return /^https?:/.test(master) ? master.replace(/\/$/, "") + "/" + location.hash : undefined;
}

/** Tolerates malformed input, since the URL may be typed by hand. */
function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
