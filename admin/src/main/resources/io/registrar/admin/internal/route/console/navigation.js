/** What happens when the user goes to another address: by a link, by Back or Forward, or by typing it. */
import {currentRoute} from "./router.js";

const scrolls = new Map(); // by the entries of the browser's history
let entry = mark();
let shownPage = pageOf(currentRoute());
let ownHash;
let visits = 0;
let settle;

history.scrollRestoration = "manual"; // the browser would scroll before the page has its rows

function pageOf(route) {
  return `${route.page}/${route.id}`;
}

/** The name of the current entry. One that a link has just made has none yet. */
function mark() {
  if (history.state === null) history.replaceState(`${Date.now()} ${performance.now()}`, "");
  return history.state;
}

/** Shows another selection on the same page, without a new entry. The user has not gone anywhere. */
export function replaceAddress(address) {
  ownHash = new URL(address, location.href).hash;
  location.replace(address);
}

/** Counts the addresses that the user has gone to. */
export function visit() {
  return visits;
}

/** Takes note of a new address, and says whether it is another page's. */
export function arrive() {
  scrolls.set(entry, scrollY);
  entry = mark();
  if (location.hash === ownHash) return false;
  ownHash = undefined;
  visits++;
  document.querySelector("dialog")?.close();
  const isAnother = pageOf(currentRoute()) !== shownPage;
  shownPage = pageOf(currentRoute());
  const top = scrolls.get(entry) ?? (isAnother ? 0 : undefined);
  settle = () => {
    if (top !== undefined) scrollTo(0, top);
    if (isAnother) document.getElementById("main").focus({preventScroll: true});
  };
  return isAnother;
}

/** Once the page is drawn, scrolls to where the user has left it, or to the top of a new one. */
export function drawn() {
  settle?.();
  settle = undefined;
}
