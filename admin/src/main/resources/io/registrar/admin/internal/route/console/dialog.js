/** The confirmation dialog. */
import {element} from "./element.js";
import {patch} from "./patch.js";

/** Nothing was changed, and the user may correct the input. The message is a sentence. */
export class InputError extends Error {}

/**
 * Opens the dialog. It stays open, with its input, until the user cancels or the action has been taken.
 *
 * @param title the question
 * @param paragraphs what will happen, a paragraph each
 * @param fields inputs, each with a label: [name, label, attributes]
 * @param confirmLabel the label of the confirm button
 * @param act takes the field values by name, and throws an InputError to keep the dialog open
 * @param tellLate takes that error's message if the user has left the dialog with Esc meanwhile
 */
export function confirmDialog({title, paragraphs, fields = [], confirmLabel, tone}, act, tellLate) {
  const inputs = fields.map(([name, label, attributes]) => {
    const input = element("input", {name, id: `field-${name}`, ...attributes});
    return element("p", {class: attributes?.type === "checkbox" ? "check" : "field"}, element("label", {for: `field-${name}`}, label), input);
  });
  const problem = element("p", {class: "bad", role: "alert"});
  const cancel = element("button", {type: "button", onclick: () => dialog.close()}, "Cancel");
  const confirm = element("button", {type: "submit", class: `main ${tone ?? ""}`}, confirmLabel);
  const submit = async event => {
    event.preventDefault();
    if (confirm.disabled) return;
    confirm.disabled = cancel.disabled = true; // a request cannot be called back
    patch(problem, []);
    try {
      await act(values(form));
      dialog.close();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      if (dialog.open) patch(problem, error.message); else tellLate(`${title} ${error.message}`);
    } finally {
      confirm.disabled = cancel.disabled = false;
    }
  };
  const form = element("form", {onsubmit: submit}, inputs, problem, element("p", {class: "buttons"}, cancel, confirm));
  const dialog = element("dialog", {"aria-labelledby": "question", onclose: () => dialog.remove()},
    element("h2", {id: "question"}, title), paragraphs.map(text => element("p", null, text)), form);
  document.body.append(dialog);
  dialog.showModal();
  (fields.length > 0 ? form.querySelector("input") : cancel).focus();
}

function values(form) {
  return Object.fromEntries([...form.querySelectorAll("input")].map(input =>
    [input.name, input.type === "checkbox" ? input.checked : input.value.trim()]));
}
