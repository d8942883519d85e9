/** @file The dialogs that change users and rights. Each resolves to null if it was cancelled. */
import {
  changeAccess,
  grantSql,
  ownerSql,
  passwordSql,
  PUBLIC,
  revokeSql,
  roleSql,
} from "../data/access.js";
import { currentSession, logInAfter } from "../data/api.js";
import { quoteName } from "../data/database.js";
import { h, input, render, select } from "./dom.js";
import { checkbox, field, statementForm } from "./statement-form.js";
import { notice } from "./widgets.js";

/** @import { Grant, Role } from "../data/access.js" */
/** @import { Target } from "../data/access-targets.js" */

/** @param {string} name */
export function roleLabel(name) {
  return name === PUBLIC ? "PUBLIC" : name;
}

/** @param {boolean} isFirst whether the cluster has no users yet, and so asks for no login */
export function createUser(isFirst) {
  return statementForm({
    title: isFirst ? "Create the first user" : "Create a user or role",
    action: "Create",
    content: [
      field("Name", input({ name: "name", required: true, maxlength: 63, autocomplete: "off" })),
      field("Password", passwordInput(isFirst)),
      ...(isFirst
        ? [notice("warn", "From then on, every application has to log in.")]
        : [
            h("p.hint", "Without a password it is a role: it holds rights, and cannot log in."),
            h("div.options", checkbox("Administrator, with all rights", { name: "superuser" })),
          ]),
    ],
    statement(values) {
      const [name, password] = [String(values.get("name")), String(values.get("password"))];
      const words = [
        `CREATE ${password ? "USER" : "ROLE"} ${quoteName(name)}`,
        (isFirst || values.has("superuser")) && "SUPERUSER",
        password && passwordSql(password),
      ];
      return name && words.filter(Boolean).join(" ");
    },
    run: (sql, values) =>
      isFirst
        ? logInAfter(
            () => changeAccess(sql),
            String(values.get("name")),
            String(values.get("password")),
          )
        : changeAccess(sql),
  });
}

/** @param {Role} role */
export function setPassword({ name }) {
  return statementForm({
    title: `Set the password of ${name}`,
    action: "Set password",
    content: [
      field("New password", passwordInput(true)),
      h("p.hint", "It applies on all nodes at once. Open connections stay."),
    ],
    statement: (values) =>
      `ALTER USER ${roleSql(name)} ${passwordSql(String(values.get("password")))}`,
    run: (sql, values) =>
      name === currentSession()?.user
        ? logInAfter(() => changeAccess(sql), name, String(values.get("password")))
        : changeAccess(sql),
  });
}

/** @param {boolean} required */
function passwordInput(required) {
  return input({ name: "password", type: "password", autocomplete: "new-password", required });
}

/** @param {Role} role */
export function dropUser({ name }) {
  return statementForm({
    title: `Drop ${name}?`,
    action: "Drop",
    isDangerous: true,
    content: [
      h("p", "Its rights and memberships are deleted, and its connections stop working."),
      h("p.hint", "If it owns objects, give them another owner first."),
    ],
    statement: () => `DROP USER ${roleSql(name)}`,
    run: changeAccess,
  });
}

/**
 * @param {string} grantee
 * @param {Target[]} targets
 */
export function grantRights(grantee, targets) {
  const [options, note] = [h("div.options"), h("p.hint")];
  const choice = targetChoice(targets, showPrivileges);
  function showPrivileges() {
    const target = targets[Number(choice.value)];
    options.replaceChildren(...privilegeBoxes(target.privileges, 1));
    render(note, target.note);
  }
  showPrivileges();
  return statementForm({
    title: `Grant rights to ${roleLabel(grantee)}`,
    action: "Grant",
    content: [field("On", choice), options, note],
    statement: (values) =>
      forPrivileges(grantSql, { grantee, target: targets[Number(choice.value)] }, values),
    run: changeAccess,
  });
}

/**
 * Returns a list of targets by their kinds. Its value is the index of the chosen one.
 * @param {Target[]} targets
 * @param {() => void} [oninput]
 */
function targetChoice(targets, oninput) {
  const choice = select([], { name: "target", oninput });
  for (const kind of new Set(targets.map((target) => target.kind))) {
    const entries = targets.map(
      (target, value) => target.kind === kind && h("option", { value }, target.label),
    );
    choice.append(h("optgroup", { label: kind }, entries));
  }
  return choice;
}

/**
 * @param {string} owner
 * @param {Target[]} targets
 */
export function makeOwner(owner, targets) {
  const choice = targetChoice(targets);
  return statementForm({
    title: `Make ${owner} an owner`,
    action: "Change owner",
    content: [
      field("Of", choice),
      h("p.hint", "It takes over the rights of the present owner, and can grant, alter and drop."),
    ],
    statement: () => ownerSql(targets[Number(choice.value)], owner),
    run: changeAccess,
  });
}

/** @param {Grant} grant */
export function revokeRights(grant) {
  const { grantee, target, privileges } = grant;
  return statementForm({
    title: `Revoke rights from ${roleLabel(grantee)}`,
    action: "Revoke",
    isDangerous: true,
    content: [
      h("div.options", privilegeBoxes(privileges, privileges.length)),
      h(
        "p.hint",
        "Open connections lose them at once.",
        target.kind === "all" && " They are also revoked on each single object of the schema.",
      ),
    ],
    statement: (values) => forPrivileges(revokeSql, grant, values),
    run: changeAccess,
  });
}

/**
 * @param {string[]} privileges
 * @param {number} checked how many of the first ones are checked
 */
function privilegeBoxes(privileges, checked) {
  return privileges.map((value, i) =>
    checkbox(value, { name: "privilege", value, checked: i < checked }),
  );
}

/**
 * Returns a statement for the checked privileges, or the empty text if there are none.
 * @param {(grant: Grant) => string} toSql
 * @param {Omit<Grant, "privileges">} grant
 * @param {FormData} values
 */
function forPrivileges(toSql, grant, values) {
  const privileges = values.getAll("privilege").map(String);
  return privileges.length > 0 ? toSql({ ...grant, privileges }) : "";
}

/**
 * @param {string} member
 * @param {string[]} candidates
 */
export function grantRole(member, candidates) {
  const choice = select(candidates, {});
  return statementForm({
    title: `Grant a role to ${member}`,
    action: "Grant",
    content: [field("Role", choice), h("p.hint", "A member has all rights of the role.")],
    statement: () => `GRANT ${roleSql(candidates[choice.selectedIndex])} TO ${roleSql(member)}`,
    run: changeAccess,
  });
}

/**
 * @param {string} member
 * @param {string} role
 */
export function revokeRole(member, role) {
  return statementForm({
    title: `Revoke ${role} from ${member}?`,
    action: "Revoke",
    isDangerous: true,
    content: h("p", "Open connections lose the role's rights at once."),
    statement: () => `REVOKE ${roleSql(role)} FROM ${roleSql(member)}`,
    run: changeAccess,
  });
}
