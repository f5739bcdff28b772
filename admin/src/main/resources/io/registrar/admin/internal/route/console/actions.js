/** Actions that run as the logged-in user, after a confirmation. */
import {element} from "./element.js";
import {confirmDialog} from "./dialog.js";
import {change, RequestError} from "./http.js";
import {sentence} from "./format.js";
import {leaderLink} from "./header.js";

/**
 * Action buttons, or the reason why there are none.
 *
 * @param actions each {name, dialog, request, success}: the button's label, the confirmation, the request
 *     ([method, path, body], built from the dialog's values), and the success message
 */
export function actionBar(master, actions, refresh) {
  if (actions.length === 0) return null;
  const why = disabledReason(master);
  return element("div", {class: "actions", "data-key": "actions"},
    buttons(master, actions, refresh), why && element("p", {class: "soft"}, why));
}

/** Only the buttons. */
export function buttons(master, actions, refresh) {
  return actions.map(action => element("button", {
    type: "button", "data-key": action.name, disabled: disabledReason(master) !== null, onclick: () => perform(action, refresh),
  }, action.name));
}

/** Why this master would refuse the user's actions. */
function disabledReason(master) {
  if (!master.leads) {
    return master.leader === undefined ? "Changes are unavailable: there is no leader."
      : element("span", null, "Make changes on the leader: ", leaderLink(master));
  }
  if (master.mayChange) return null;
  return master.caller === undefined ? element("span", null, element("a", {href: "login"}, "Log in"), " to make changes.")
    : `Changes require the operator role; ${master.caller.name} has the role '${master.caller.role}'.`;
}

async function perform(action, refresh) {
  const values = await confirmDialog(action.dialog);
  if (values === undefined) return;
  showResult("…");
  try {
    const response = await change(...action.request(values));
    showResult(typeof action.success === "function" ? action.success(response) : action.success);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    showResult(error.status === 0 ? `${sentence(error.message)} The outcome is unknown; check before retrying.` : `Failed: ${error.message}.`, "bad");
  }
  await refresh();
  if (document.activeElement === document.body) document.getElementById("main").focus({preventScroll: true}); // its button has gone
}

/** Shows an action's result until the next result or navigation. */
export function showResult(text, tone) {
  const result = document.getElementById("result");
  result.textContent = text;
  result.className = tone ?? "";
}
