/** @file Users, roles and their rights. The page offers what the user may do; the node decides. */
import { effectiveRoles, loadAccess, PUBLIC } from "../data/access.js";
import { currentSession } from "../data/api.js";
import {
  createUser,
  dropUser,
  grantRights,
  grantRole,
  revokeRights,
  revokeRole,
  roleLabel,
  setPassword,
} from "../ui/access-forms.js";
import { h } from "../ui/dom.js";
import { objectList } from "../ui/object-list.js";
import { badge, button, card, errorNotice, manualLink, placeholder, table } from "../ui/widgets.js";

/** @import { Access, Role } from "../data/access.js" */

/**
 * What the cards of the chosen role need.
 * @typedef {object} View
 * @property {Access} access
 * @property {Role} role
 * @property {boolean} mayAdminister whether the console's user may change users and roles
 * @property {boolean} mayGrant whether that user may change rights on tables and routines
 * @property {(change: Promise<unknown>) => Promise<void>} showAfter shows the state after a dialog
 */

const GUIDE = manualLink("docs/operations/SECURITY.md#users-and-rights");

/** @type {import("../main.js").Page} */
export async function usersPage(root, signal, parameters) {
  const user = currentSession()?.user;
  root.append(placeholder("Loading…"));

  async function show() {
    const access = await loadAccess();
    const { roles, grants } = access;
    if (!user) {
      root.replaceChildren(openClusterCard());
      return;
    }
    const wanted = parameters.get("user");
    const role = roles.find(({ name }) => name === (wanted ?? user)) ?? roles[0];
    const isMissing = wanted !== null && role.name !== wanted;
    const own = effectiveRoles(user, roles);
    // An administrator of the first database has no entry in the others.
    const mayAdminister = own[0].name !== user || own.some(({ isSuperuser }) => isSuperuser);
    const mayGrant =
      mayAdminister ||
      grants.some(
        ({ grantee, target }) =>
          target.kind === "database" && own.some(({ name }) => name === grantee),
      );
    const view = { access, role, mayAdminister, mayGrant, showAfter };
    root.replaceChildren(
      h(
        "div.list-and-details",
        roleList(view, isMissing ? undefined : role),
        isMissing
          ? card({ title: "Not found" }, placeholder(`There is no user or role ${wanted}.`))
          : h("div.stack", roleCard(view), rightsCard(view), membersCard(view)),
      ),
    );
  }

  /** @type {View["showAfter"]} */
  async function showAfter(change) {
    if ((await change) && !signal.aborted) {
      await show().catch((error) => root.replaceChildren(errorNotice(error)));
    }
  }

  await show();
}

function openClusterCard() {
  const create = async () => (await createUser(true)) && location.reload();
  return card(
    {
      title: "No users",
      actions: [
        h("a.button", { href: GUIDE }, "Read about users"),
        button("Create the first user", create, { class: "primary" }),
      ],
    },
    placeholder("Nobody has to log in, and everybody may do everything."),
  );
}

/**
 * @param {View} view
 * @param {Role} [chosen]
 */
function roleList({ access, mayAdminister, showAfter }, chosen) {
  /** @param {Role} each */
  const entry = (each) => ({
    label: roleLabel(each.name),
    href: userLink(each.name),
    symbol: /** @type {"user" | "users"} */ (each.hasPassword ? "user" : "users"),
    note:
      each.hasPassword && !each.canLogIn ? "no login" : isAdministrator(each, access) && "admin",
    isChosen: each === chosen,
  });
  const create = async () => {
    const values = await createUser(false);
    if (!values) return;
    const link = userLink(String(values.get("name")));
    // The address may still name a dropped user of that name.
    if (link === location.hash) await showAfter(Promise.resolve(values));
    else location.hash = link;
  };
  return objectList(
    "Users and roles",
    [
      { name: "Users", entries: access.roles.filter((each) => each.hasPassword).map(entry) },
      { name: "Roles", entries: access.roles.filter((each) => !each.hasPassword).map(entry) },
    ],
    mayAdminister && button("Create a user", create, { class: "primary" }),
  );
}

/** @param {View} view */
function roleCard({ access, role, mayAdminister, showAfter }) {
  if (role.name === PUBLIC) {
    return card({ title: "PUBLIC", hint: "The role that everybody has" });
  }
  const candidates = access.roles
    .map(({ name }) => name)
    .filter((name) => ![PUBLIC, role.name, ...role.memberOf].includes(name));
  const what = role.hasPassword ? "A user" : "A role";
  return card(
    {
      title: role.name,
      hint: role.canLogIn ? what : `${what} that cannot log in`,
      actions: [
        (mayAdminister || role.name === currentSession()?.user) &&
          button("Set password", () => showAfter(setPassword(role))),
        mayAdminister &&
          candidates.length > 0 &&
          button("Grant a role", () => showAfter(grantRole(role.name, candidates))),
        mayAdminister && button("Drop", () => showAfter(dropUser(role)), { class: "danger" }),
      ],
    },
    role.memberOf.length > 0 &&
      table(role.memberOf, [
        ["Member of", roleLink, "wide"],
        [
          "",
          (name) => mayAdminister && button("Revoke", () => showAfter(revokeRole(role.name, name))),
        ],
      ]),
  );
}

/** @param {View} view */
function rightsCard({ access, role, mayAdminister, mayGrant, showAfter }) {
  // Most routines are open to PUBLIC, so only its own page lists those.
  const grants = effectiveRoles(role.name, access.roles)
    .flatMap(({ name }) => access.grants.filter(({ grantee }) => grantee === name))
    .filter(
      ({ grantee, target }) =>
        grantee === role.name || grantee !== PUBLIC || target.kind !== "routine",
    );
  /** @param {import("../data/access.js").Target} target */
  const mayChange = ({ kind }) =>
    kind !== "dropped" && (kind === "database" ? mayAdminister : mayGrant);
  const grant = () => showAfter(grantRights(role.name, access.targets.filter(mayChange)));
  return card(
    {
      title: "Rights",
      hint: isAdministrator(role, access)
        ? "An administrator may do everything, whatever is granted."
        : "Every user may also see the definitions, and call the routines that are open to PUBLIC.",
      actions: mayGrant && button("Grant rights", grant),
    },
    table(
      grants,
      [
        ["On", ({ target }) => [h("b", target.label), " ", h("span.hint", target.kind)]],
        [
          "Privileges",
          ({ privileges }) =>
            h(
              "div.tags",
              privileges.map((name) => badge(name, name === "CREATE" ? "warn" : "accent")),
            ),
          "wide",
        ],
        ["Through", ({ grantee }) => grantee !== role.name && roleLink(grantee)],
        [
          "",
          (each) =>
            each.grantee === role.name &&
            mayChange(each.target) &&
            button("Revoke", () => showAfter(revokeRights(each))),
        ],
      ],
      "Nothing is granted.",
    ),
  );
}

/** @param {View} view */
function membersCard({ access, role, mayAdminister, showAfter }) {
  const members = access.roles.filter(({ memberOf }) => memberOf.includes(role.name));
  if (members.length === 0) return null;
  return card(
    { title: "Members" },
    table(members, [
      ["Name", ({ name }) => roleLink(name), "wide"],
      [
        "",
        ({ name }) =>
          mayAdminister && button("Revoke", () => showAfter(revokeRole(name, role.name))),
      ],
    ]),
  );
}

/**
 * @param {Role} role
 * @param {Access} access
 */
function isAdministrator({ name }, { roles }) {
  return effectiveRoles(name, roles).some(({ isSuperuser }) => isSuperuser);
}

/** @param {string} name */
function roleLink(name) {
  return h("a", { href: userLink(name) }, roleLabel(name));
}

/** @param {string} user */
function userLink(user) {
  return `#/users?${new URLSearchParams({ user })}`;
}
