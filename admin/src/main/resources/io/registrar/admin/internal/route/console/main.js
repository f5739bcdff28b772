/** Renders the page that the URL names, and refreshes it while it is visible. */
import {element} from "./element.js";
import {patch} from "./patch.js";
import {currentRoute} from "./router.js";
import {events, get, RequestError, tryGet} from "./http.js";
import {showResult} from "./actions.js";
import {sentence} from "./format.js";
import {showDenied, showMaster, showNotices, showPages, showUnreachable} from "./header.js";
import {arrive, drawn} from "./navigation.js";
import {overview} from "./overview.js";
import {ownPages} from "./pages.js";
import {records} from "./records.js";
import {members} from "./members.js";
import {history} from "./history.js";

const REFRESH_MILLIS = 3_000;
const LEAST_PAUSE_MILLIS = 1_000;
const PAGES = [
  ["overview", "Overview", overview],
  ...ownPages,
  ["records", "Records", records],
  ["members", "Members", members],
  ["history", "History", history],
];

const main = document.getElementById("main");
let latestRefresh = 0;
let timer;
let updatedAt;
let stream;
let refreshedAt; // undefined during a refresh
let isOutdated = false;
let isLeft = true; // whether the address is of another page than the one that is drawn
let isLoggedOut = false; // each further try would count as a wrong password

/** Each page maps the location and the shared context to a title and content. */
function page(route) {
  return PAGES.find(([name]) => name === route.page)?.[2] ?? notFound;
}

function notFound(route) {
  return {title: "Page not found", content: element("p", null, `There is no page '${route.page}'.`)};
}

/** The page for a location, or an error page. */
async function load(route, shared) {
  try {
    return await page(route)(route, shared);
  } catch (error) {
    if (!(error instanceof RequestError) || error.status === 0) throw error;
    return {title: "Cannot load this page", content: element("p", null, sentence(error.message))};
  }
}

/** Sets the time of the next refresh, which is early if records have changed. */
function schedule() {
  clearTimeout(timer);
  if (document.hidden || isLoggedOut || refreshedAt === undefined) return;
  timer = setTimeout(refresh, refreshedAt + (isOutdated ? LEAST_PAUSE_MILLIS : REFRESH_MILLIS) - performance.now());
}

/** Asks to be told of changes. Polling goes on meanwhile, and a refresh replaces a stream that has given up. */
function listen() {
  if (document.hidden || stream && stream.readyState !== EventSource.CLOSED) return;
  stream = events("watch?records=false");
  stream.addEventListener("commit", () => {
    isOutdated = true;
    schedule();
  });
  stream.onerror = event => event.target.close(); // its own retry could make the browser ask for a password
}

/** A browser has few connections to each host, so a hidden page gives up its own. */
function pause() {
  clearTimeout(timer);
  stream?.close();
}

/** Fetches and renders; only the latest refresh may render. */
async function refresh() {
  clearTimeout(timer);
  const thisRefresh = ++latestRefresh;
  refreshedAt = undefined;
  isOutdated = isLoggedOut = false;
  const route = currentRoute();
  try {
    const pending = Promise.all(["records", "status"].map(tryGet)); // may be slow on a standby
    const master = await get("master");
    if (thisRefresh !== latestRefresh) return;
    showMaster(master);
    const [summary, status] = await pending;
    const shown = await load(route, {master, summary, status, refresh});
    if (thisRefresh !== latestRefresh) return;
    updatedAt = Date.now();
    showNotices(master, summary, status);
    draw(shown);
    listen();
  } catch (error) {
    if (thisRefresh !== latestRefresh) return;
    showFailure(error);
    if (!(error instanceof RequestError)) throw error;
  } finally {
    if (thisRefresh === latestRefresh) {
      refreshedAt = performance.now();
      schedule();
    }
  }
}

function draw({title, content}) {
  patch(main, [element("h1", null, title), content]);
  main.dataset.shows = location.hash; // signals that the page has rendered
  isLeft = false;
  drawn();
}

/** What was read stays as long as the user may see it, but nothing can be done. */
function showFailure(error) {
  if (error.isDenied) {
    isLoggedOut = error.status !== 429;
    stream?.close();
    document.querySelector("dialog")?.close();
    showResult("");
    draw(showDenied(error));
    return;
  }
  if (isLeft) {
    updatedAt = undefined;
    draw({title: "Cannot load this page"});
  }
  showUnreachable(error, updatedAt);
  main.querySelectorAll("button").forEach(button => button.disabled = true);
}

addEventListener("hashchange", () => {
  if (arrive()) {
    isLeft = true;
    showResult("");
  }
  showPages(PAGES);
  refresh();
});
document.addEventListener("visibilitychange", () => document.hidden ? pause() : refresh());
document.getElementById("skip").onclick = event => {
  event.preventDefault();
  main.focus();
};

showPages(PAGES);
refresh();
