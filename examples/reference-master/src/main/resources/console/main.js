/** Renders the page that the URL names, and refreshes it while it is visible. */
import {element} from "./element.js";
import {show} from "./become.js";
import {here} from "./place.js";
import {ask, Problem, tryToAsk} from "./ask.js";
import {say} from "./deed.js";
import {sentence} from "./words.js";
import {showCopy, showMaster, showPages, showSilence} from "./head.js";
import {overview} from "./overview.js";
import {agents} from "./agents.js";
import {agent} from "./agent.js";
import {maintenance} from "./maintenance.js";
import {roles} from "./roles.js";
import {frameworks} from "./frameworks.js";
import {history} from "./history.js";

const PAUSE_MILLIS = 3_000;
const PAGES = {overview, agents, maintenance, roles, frameworks, history};

const main = document.getElementById("main");
let turn = 0;
let timer;
let answeredAt;

/** Each page maps the location and the shared context to a title and content. */
function page(place) {
  return place.page === "agents" && place.id !== undefined ? agent : PAGES[place.page] ?? nowhere;
}

function nowhere(place) {
  return {title: "Nothing here", content: element("p", null, `There is no page '${place.page}'.`)};
}

/** The page for a location, or an error page. */
async function shownAt(place, shared) {
  try {
    return await page(place)(place, shared);
  } catch (problem) {
    if (!(problem instanceof Problem) || problem.status === 0) throw problem;
    return {title: "This cannot be shown", content: element("p", null, sentence(problem.message))};
  }
}

/** Fetches and renders; only the latest refresh may render. */
async function again() {
  clearTimeout(timer);
  const mine = ++turn;
  const place = here();
  try {
    const coming = tryToAsk("state-summary"); // may be slow on a standby
    const master = await ask("master");
    if (mine !== turn) return;
    showMaster(master);
    const summary = await coming;
    const shown = await shownAt(place, {master, summary, again});
    if (mine !== turn) return;
    answeredAt = Date.now();
    showCopy(master, summary);
    show(main, [element("h1", null, shown.title), shown.content]);
    main.dataset.shows = location.hash; // signals that the page has rendered
  } catch (problem) {
    if (mine !== turn) return;
    showSilence(problem, answeredAt);
    if (!(problem instanceof Problem)) throw problem;
  } finally {
    if (mine === turn && !document.hidden) timer = setTimeout(again, PAUSE_MILLIS);
  }
}

/** Scrolls to the top for a new page, but not when only parameters change. */
let shownPage = here().page + here().id;

addEventListener("hashchange", async () => {
  const next = here().page + here().id;
  const isAnother = next !== shownPage;
  shownPage = next;
  showPages();
  if (isAnother) say("");
  await again();
  if (isAnother) {
    scrollTo(0, 0);
    main.focus({preventScroll: true});
  }
});
document.addEventListener("visibilitychange", () => document.hidden ? clearTimeout(timer) : again());
document.getElementById("skip").onclick = event => {
  event.preventDefault();
  main.focus();
};

showPages();
again();
