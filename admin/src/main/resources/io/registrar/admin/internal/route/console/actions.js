/** Actions that run as the logged-in user, after a confirmation. */
import {element} from "./element.js";
import {patch} from "./patch.js";
import {confirmDialog, InputError} from "./dialog.js";
import {change, RequestError} from "./http.js";
import {sentence} from "./format.js";
import {leaderLink, loginLink} from "./header.js";

/**
 * Action buttons, or the reason why there are none.
 *
 * @param actions each {name, dialog, request, success}: the button's label, the confirmation, the request
 *     ([method, path, body], built from the dialog's values), and the success message, or a function from the response to
 *     [message, tone]. With isCurrent, nothing is sent unless that finds the subject as the dialog has described it.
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
    return master.leader === undefined ? `Changes are unavailable: ${master.noLeader}.`
      : element("span", null, "Make changes on the leader: ", leaderLink(master));
  }
  if (master.mayChange) return null;
  return master.caller === undefined ? element("span", null, loginLink(), " to make changes.")
    : `Changes require the operator role; ${master.caller.name} has the role '${master.caller.role}'.`;
}

function perform(action, refresh) {
  confirmDialog(action.dialog, async values => {
    showResult("");
    try {
      showResult(...await send(action, values));
    } finally {
      refresh().then(keepFocus);
    }
  }, refusal => showResult(refusal, "bad"));
}

/** Gives the result's [message, tone]. */
async function send(action, values) {
  const request = action.request(values);
  if (await action.isCurrent?.().catch(refused) === false) {
    throw new InputError("This has changed since the dialog was opened, so nothing was done. Cancel, and look again.");
  }
  let response;
  try {
    response = await change(...request);
  } catch (error) {
    if (!error.isOutcomeUnknown) refused(error);
    return [`${sentence(error.message)} The outcome is unknown; check before retrying.`, "bad"];
  }
  return typeof action.success === "function" ? action.success(response) : [action.success];
}

function refused(error) {
  throw error instanceof RequestError ? new InputError(`Nothing was changed: ${error.message}.`) : error;
}

/** The button that had it may have gone. */
function keepFocus() {
  if (document.activeElement === document.body) document.getElementById("main").focus({preventScroll: true});
}

/** Shows an action's result until the next result or navigation. */
export function showResult(text, tone) {
  const result = document.getElementById("result");
  patch(result, text || []);
  result.className = tone ?? "";
}
