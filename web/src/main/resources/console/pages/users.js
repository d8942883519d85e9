/** @file Users, roles and their rights. The page offers what the user may do; the node decides. */
import { effectiveRoles, loadAccess, PUBLIC } from "../data/access.js";
import { EVERYTHING } from "../data/access-targets.js";
import { currentSession } from "../data/api.js";
import {
  createUser,
  dropUser,
  grantRights,
  grantRole,
  makeOwner,
  revokeRights,
  revokeRole,
  roleLabel,
  setPassword,
} from "../ui/access-forms.js";
import { h } from "../ui/dom.js";
import { objectList } from "../ui/object-list.js";
import { badge, button, card, errorNotice, manualLink, placeholder, table } from "../ui/widgets.js";

/** @import { Access, Grant, Role } from "../data/access.js" */
/** @import { Target } from "../data/access-targets.js" */

/**
 * What the cards of the chosen role need.
 * @typedef {object} View
 * @property {Access} access
 * @property {Role} role
 * @property {boolean} mayAdminister whether the console's user may change users and roles
 * @property {(target: Target) => boolean} mayChange whether that user may change rights on it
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
    /** @param {string} [role] */
    const has = (role) => own.some(({ name }) => name === role);
    const ownsAll =
      mayAdminister || grants.some(({ grantee, target }) => target === EVERYTHING && has(grantee));
    /** @type {View["mayChange"]} */
    const mayChange = (target) =>
      target === EVERYTHING ? mayAdminister : ownsAll || has(target.owner);
    const view = { access, role, mayAdminister, mayChange, showAfter };
    root.replaceChildren(
      h(
        "div.list-and-details",
        roleList(view, isMissing ? undefined : role),
        isMissing
          ? card({ title: "Not found" }, placeholder(`There is no user or role ${wanted}.`))
          : h("div.stack", roleCard(view), rightsCard(view), ownedCard(view), membersCard(view)),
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

/**
 * Whether a grant is one that PUBLIC has on most objects of its kind. Only its own page lists those.
 * @param {Grant} grant
 */
function isUsual({ grantee, target, privileges }) {
  return (
    grantee === PUBLIC &&
    ["routine", "schema", "database"].includes(target.kind) &&
    !privileges.includes("CREATE")
  );
}

/** @param {Grant} grant */
function isOfOwner({ grantee, target }) {
  return target.object !== undefined && grantee === target.owner;
}

/** @param {View} view */
function rightsCard({ access, role, mayChange, showAfter }) {
  const grants = effectiveRoles(role.name, access.roles)
    .flatMap(({ name }) => access.grants.filter(({ grantee }) => grantee === name))
    .filter((each) => !isOfOwner(each) && (role.name === PUBLIC || !isUsual(each)));
  const targets = access.targets.filter((each) => each.privileges.length > 0 && mayChange(each));
  return card(
    {
      title: "Rights",
      hint: isAdministrator(role, access)
        ? "An administrator may do everything, whatever is granted."
        : "PUBLIC's page lists the schemas and routines that everybody may use.",
      actions:
        targets.length > 0 &&
        button("Grant rights", () => showAfter(grantRights(role.name, targets))),
    },
    table(
      grants,
      [
        ["On", ({ target }) => targetCell(target)],
        ["Privileges", ({ privileges }) => privilegesCell(privileges), "wide"],
        ["Through", ({ grantee }) => grantee !== role.name && roleLink(grantee)],
        [
          "",
          (each) =>
            each.grantee === role.name &&
            each.target.privileges.length > 0 &&
            mayChange(each.target) &&
            button("Revoke", () => showAfter(revokeRights(each))),
        ],
      ],
      "Nothing is granted.",
    ),
  );
}

/** @param {View} view */
function ownedCard({ access, role, mayChange, showAfter }) {
  if (role.name === PUBLIC) return null;
  const objects = access.targets.filter(({ object }) => object);
  const owned = effectiveRoles(role.name, access.roles).flatMap(({ name }) =>
    objects.filter(({ owner }) => owner === name),
  );
  const held = new Map(
    access.grants.filter(isOfOwner).map((each) => [each.target, each.privileges]),
  );
  const others = objects.filter((each) => each.owner !== role.name && mayChange(each));
  return card(
    {
      title: "Owned objects",
      hint: "An owner may alter and drop an object, and grant rights on it.",
      actions:
        others.length > 0 && button("Make owner", () => showAfter(makeOwner(role.name, others))),
    },
    table(
      owned,
      [
        ["Object", targetCell],
        ["Privileges", (target) => privilegesCell(held.get(target) ?? []), "wide"],
        ["Through", ({ owner = role.name }) => owner !== role.name && roleLink(owner)],
      ],
      "It owns nothing.",
    ),
  );
}

/** @param {Target} target */
function targetCell({ label, kind }) {
  return [h("b", label), " ", h("span.hint", kind)];
}

/** @param {string[]} privileges */
function privilegesCell(privileges) {
  return h(
    "div.tags",
    privileges.map((name) => badge(name, name === "CREATE" ? "warn" : "accent")),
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
