/** The confirmation dialog. */
import {element} from "./element.js";

/**
 * Opens the dialog, and resolves to the field values by name, or to undefined if the user
 * cancels.
 *
 * @param title the question
 * @param paragraphs what will happen, a paragraph each
 * @param fields inputs, each with a label: [name, label, attributes]
 * @param confirmLabel the label of the confirm button
 */
export function confirmDialog({title, paragraphs, fields = [], confirmLabel, tone}) {
  const inputs = fields.map(([name, label, attributes]) => {
    const input = element("input", {name, id: `field-${name}`, ...attributes});
    return element("p", {class: attributes?.type === "checkbox" ? "check" : "field"}, element("label", {for: `field-${name}`}, label), input);
  });
  const cancel = element("button", {type: "button", onclick: () => dialog.close()}, "Cancel");
  const form = element("form", {onsubmit: event => {
    event.preventDefault();
    dialog.close("yes");
  }}, inputs, element("p", {class: "buttons"}, cancel, element("button", {type: "submit", class: `main ${tone ?? ""}`}, confirmLabel)));
  const dialog = element("dialog", {"aria-labelledby": "question"},
    element("h2", {id: "question"}, title), paragraphs.map(text => element("p", null, text)), form);
  document.body.append(dialog);
  dialog.showModal();
  (fields.length > 0 ? form.querySelector("input") : cancel).focus();
  return new Promise(resolve => dialog.addEventListener("close", () => {
    dialog.remove();
    resolve(dialog.returnValue === "yes" ? values(form) : undefined);
  }));
}

function values(form) {
  return Object.fromEntries([...form.querySelectorAll("input")].map(input =>
    [input.name, input.type === "checkbox" ? input.checked : input.value.trim()]));
}
