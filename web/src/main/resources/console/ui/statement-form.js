/** @file A dialog whose fields make up one statement, which it shows before running it. */
import { h, input, render } from "./dom.js";
import { button, errorNotice } from "./widgets.js";

/** @import { Attributes, Content } from "./dom.js" */

const MASK = "••••••••";

/**
 * @typedef {object} StatementForm
 * @property {string} title
 * @property {string} action the label of the button that runs the statement
 * @property {boolean} [isDangerous]
 * @property {Content} content the fields, and what the user should know
 * @property {(values: FormData) => string} statement empty while the fields are incomplete
 * @property {(sql: string, values: FormData) => Promise<void>} run if it fails, the dialog stays
 */

/**
 * @param {StatementForm} form a field named `password` is masked in the statement that is shown
 * @returns {Promise<FormData | null>} the values with which the statement has run
 */
export function statementForm({ title, action, isDangerous, content, statement, run }) {
  const dialog = document.createElement("dialog");
  const form = document.createElement("form");
  const [preview, failure] = [h("pre"), h("div")];
  const submit = h("button.primary", { class: isDangerous && "danger" }, action);
  const cancel = button("Cancel", () => dialog.close());
  let isRunning = false;
  /** @type {FormData | null} */
  let outcome = null;

  function update() {
    const values = new FormData(form);
    if (values.get("password")) values.set("password", MASK);
    preview.textContent = statement(values);
    submit.toggleAttribute("disabled", isRunning || !preview.textContent);
    cancel.toggleAttribute("disabled", isRunning);
  }

  form.oninput = update;
  form.onsubmit = async (event) => {
    event.preventDefault();
    const values = new FormData(form);
    isRunning = true;
    update();
    try {
      await run(statement(values), values);
      outcome = values;
      dialog.close();
    } catch (error) {
      render(failure, errorNotice(error));
    }
    isRunning = false;
    update();
  };
  form.append(
    h("div.stack", h("h2", title), content, preview, failure, h("div.actions", cancel, submit)),
  );
  dialog.className = "form-dialog";
  dialog.ariaLabel = title;
  dialog.oncancel = () => !isRunning;
  dialog.append(form);
  document.body.append(dialog);
  update();
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(outcome);
    };
  });
}

/**
 * @param {string} label
 * @param {HTMLElement} control
 */
export function field(label, control) {
  control.ariaLabel = label;
  return h("label.field", label, control);
}

/**
 * @param {string} label
 * @param {Attributes} attributes
 */
export function checkbox(label, attributes) {
  return h("label", input({ type: "checkbox", ...attributes }), label);
}
