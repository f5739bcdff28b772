/** What a program adds to the console, by replacing this file. */

/** More pages, each [name in the URL, title in the navigation, page]. */
export const ownPages = [];

/** The overview's first section, and more tiles for its records. */
export async function ownOverview() {
  return {first: null, tiles: []};
}

/** The address of a record's own page, if it has one. */
export function ownLink(kind, id) {
  return undefined;
}

/** An entry of the history, as it is shown. */
export function ownEntry(entry) {
  return entry;
}
