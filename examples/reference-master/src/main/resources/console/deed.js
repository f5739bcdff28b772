/** Actions that run as the logged-in user, after a confirmation. */
import {element} from "./element.js";
import {question} from "./question.js";
import {change, Problem} from "./ask.js";
import {sentence} from "./words.js";
import {toLeader} from "./head.js";

/**
 * Action buttons, or the reason why there are none.
 *
 * @param deeds each {name, asks, does, done}: the button's label, the confirmation, the request
 *     ([method, path, body], built from the dialog's values), and the success message
 */
export function deeds(master, deeds, again) {
  if (deeds.length === 0) return null;
  const why = hindrance(master);
  return element("div", {class: "deeds", "data-key": "deeds"},
    buttons(master, deeds, again), why && element("p", {class: "soft"}, why));
}

/** Only the buttons. */
export function buttons(master, deeds, again) {
  return deeds.map(deed => element("button", {
    type: "button", "data-key": deed.name, disabled: hindrance(master) !== null, onclick: () => perform(deed, again),
  }, deed.name));
}

/** Why this master would refuse the user's actions. */
function hindrance(master) {
  if (!master.leads) {
    return master.leader === undefined ? "Nothing can be changed while no master leads."
      : element("span", null, "Changes are made at the leader: ", toLeader(master));
  }
  if (master.mayChange) return null;
  return master.caller === undefined ? element("span", null, element("a", {href: "login"}, "Log in"), " to change something.")
    : `To change something takes an operator; ${master.caller.name} has the role '${master.caller.role}'.`;
}

async function perform(deed, again) {
  const answers = await question(deed.asks);
  if (answers === undefined) return;
  say("…");
  try {
    const answer = await change(...deed.does(answers));
    say(typeof deed.done === "function" ? deed.done(answer) : deed.done);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    say(problem.status === 0 ? `${sentence(problem.message)} See whether it was done.` : `Not done: ${problem.message}.`, "bad");
  }
  await again();
  if (document.activeElement === document.body) document.getElementById("main").focus({preventScroll: true}); // its button has gone
}

/** Shows an action's result until the next result or navigation. */
export function say(text, tone) {
  const said = document.getElementById("said");
  said.textContent = text;
  said.className = tone ?? "";
}
