/** @file The login form. */
import { logIn } from "../data/api.js";
import { h, input, render } from "../ui/dom.js";
import { errorNotice } from "../ui/widgets.js";

/** @returns {Promise<import("../data/api.js").Session>} resolves when a login has succeeded */
export function askForLogin() {
  const user = input({ autocomplete: "username", autocapitalize: "none" });
  const password = input({ type: "password", autocomplete: "current-password" });
  const database = /\/db\/([^/]+)\/$/.exec(location.pathname)?.[1];
  const hint = database
    ? `Log in as a user of the database ${database}.`
    : "Log in as a user of the first database. The others are at /db/NAME/.";
  const failure = h("div.stack");
  return new Promise((resolve) => {
    /** @param {Event} event */
    const onsubmit = (event) => {
      event.preventDefault();
      logIn(user.value, password.value).then(resolve, (error) =>
        render(failure, errorNotice(error)),
      );
    };
    document.body.replaceChildren(
      h(
        "main.login",
        h(
          "form.card.stack",
          { onsubmit },
          h("h1.brand", h("img", { src: "console/logo.svg", alt: "" }), "Lockstep"),
          h("p.hint", hint),
          h("label", "User", user),
          h("label", "Password", password),
          failure,
          h("button.primary", "Log in"),
        ),
      ),
    );
    user.focus();
  });
}
