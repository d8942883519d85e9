/** @file Reads users and their rights, and writes the statements that change them. */
import {
  databaseTarget,
  EVERYTHING,
  existingAndNewObjects,
  existingObjects,
  newObjects,
  routineTarget,
  schemaTarget,
  tableTarget,
  typeTarget,
} from "./access-targets.js";
import { keyOf, listSchemas, listTables, listTypes, queryCatalog, storedName } from "./catalog.js";
import { query, quoteName } from "./database.js";

/** @import { Target } from "./access-targets.js" */

/**
 * A user, a role, or PUBLIC.
 * @typedef {object} Role
 * @property {string} name
 * @property {boolean} isSuperuser by itself, not through another role
 * @property {boolean} hasPassword
 * @property {boolean} canLogIn
 * @property {string[]} memberOf
 */

/** @typedef {{ grantee: string, target: Target, privileges: string[] }} Grant */
/** @typedef {{ roles: Role[], targets: Target[], grants: Grant[] }} Access */

/** The name of the role that everybody has. */
export const PUBLIC = "public";

const ALL = /^ALL TABLES(?: IN SCHEMA ([^]*))?$/;
const NEW = /^NEW (\w+)(?: IN SCHEMA ([^]*?))?(?: FOR ROLE ([^]*))?$/;
const LOST = "LOST IN UPGRADE: ";

/** @returns {Promise<Access>} */
export async function loadAccess() {
  const [roles, rights] = await Promise.all([loadRoles(), loadRights()]);
  return { roles, ...rights };
}

/** @returns {Promise<Role[]>} */
async function loadRoles() {
  const [users, locked, memberships] = await Promise.all([
    query("SELECT * FROM lockstep.users ORDER BY name COLLATE NOCASE"),
    queryCatalog("SELECT rolname FROM pg_catalog.pg_roles WHERE NOT rolcanlogin"),
    queryCatalog(`SELECT m.rolname AS member, r.rolname AS role FROM pg_catalog.pg_auth_members a
      JOIN pg_catalog.pg_roles r ON r.oid = a.roleid
      JOIN pg_catalog.pg_roles m ON m.oid = a.member ORDER BY 2`),
  ]);
  const everybody = { name: PUBLIC, superuser: "0", has_password: "0", roles: "" };
  return [...users, everybody].map(({ name, superuser, has_password, roles }) => ({
    name,
    isSuperuser: superuser === "1",
    hasPassword: has_password === "1",
    canLogIn: has_password === "1" && !locked.some(({ rolname }) => rolname === name),
    // The catalog is preferred, because a role's name may contain a comma.
    memberOf:
      memberships.length > 0
        ? memberships.filter(({ member }) => member === name).map(({ role }) => role)
        : roles.split(", ").filter(Boolean),
  }));
}

/**
 * Returns the routines as targets, and the grants on them. Unlike `lockstep.grants`, the catalog
 * says which of several routines with one name is meant, and whether PUBLIC may call it.
 */
async function loadRoutineRights() {
  const rows = await queryCatalog(`SELECT ${storedName("pronamespace", "proname")} AS name,
      oidvectortypes(proargtypes) AS types,
      pg_get_userbyid(proowner) AS owner, array_to_json(ARRAY(
        SELECT CASE grantee WHEN 0 THEN '${PUBLIC}' ELSE pg_get_userbyid(grantee) END
        FROM aclexplode(coalesce(proacl, acldefault('f', proowner))))) AS callers
    FROM pg_catalog.pg_proc p ORDER BY 1, 2`);
  const targets = rows.map(({ name, types, owner }) => ({ ...routineTarget(name, types), owner }));
  /** @type {Grant[]} */
  const grants = rows.flatMap(({ callers }, i) =>
    JSON.parse(callers).map((/** @type {string} */ grantee) => ({
      grantee,
      target: targets[i],
      privileges: ["EXECUTE"],
    })),
  );
  return { targets, grants };
}

/** Returns the objects other than routines, by their names in `lockstep.grants`. */
async function loadObjects() {
  const [[database], schemas, tables, types] = await Promise.all([
    query("SELECT name FROM lockstep.databases"),
    listSchemas(),
    listTables(),
    listTypes(),
  ]);
  const objects = new Map([["DATABASE", databaseTarget(database.name)]]);
  for (const name of schemas) objects.set(`SCHEMA ${keyOf(name)}`, schemaTarget(name));
  for (const { name, kind } of tables) {
    const target = tableTarget(name, kind);
    objects.set(keyOf(target.label), target);
  }
  for (const { name, kind } of types) {
    const target = typeTarget(name, kind);
    objects.set(`TYPE ${keyOf(target.label)}`, target);
  }
  return { schemas, objects };
}

async function loadRights() {
  const [{ schemas, objects }, onRoutines, rows] = await Promise.all([
    loadObjects(),
    loadRoutineRights(),
    query("SELECT grantee, object, privileges FROM lockstep.grants"),
  ]);
  /** @type {Grant[]} */
  const grants = [];
  for (const { grantee, object, privileges } of rows) {
    const held = privileges.split(", ").filter((each) => each !== "OWNER");
    const known = objects.get(object);
    if (known && privileges.includes("OWNER")) known.owner = grantee;
    const targets = known ? [known] : otherTargets(object);
    for (const target of targets) {
      const own = held.filter((each) => targets.length === 1 || target.privileges.includes(each));
      if (own.length > 0) grants.push({ grantee, target, privileges: own });
    }
  }
  const inSchemas = schemas.flatMap((schema) =>
    ["TABLES", "SEQUENCES"].flatMap((word) => [
      { ...existingObjects(word, schema), owner: objects.get(`SCHEMA ${keyOf(schema)}`)?.owner },
      newObjects(word, schema),
    ]),
  );
  return {
    targets: [
      existingAndNewObjects("TABLES", "public"),
      ...inSchemas,
      ...objects.values(),
      ...onRoutines.targets,
      EVERYTHING,
    ],
    grants: [...grants, ...onRoutines.grants],
  };
}

/**
 * Returns what the column `object` of `lockstep.grants` stands for, if that is no listed object.
 * Routines have their own query, and the parts of other objects follow those.
 * @param {string} object
 * @returns {Target[]}
 */
function otherTargets(object) {
  const [all, schema = "public"] = ALL.exec(object) ?? [];
  if (all) {
    return [
      EVERYTHING,
      ...["TABLES", "SEQUENCES"].map((word) => existingAndNewObjects(word, schema)),
    ];
  }
  const [, word, within, creator] = NEW.exec(object) ?? [];
  if (word) return [newObjects(word, within, creator)];
  if (object.startsWith(LOST)) {
    return [
      { label: object.slice(LOST.length), kind: "lost in upgrade", clause: "", privileges: [] },
    ];
  }
  return object.startsWith("sqlite_") ? [tableTarget(object, "internal")] : [];
}

/**
 * Returns the roles whose rights a role has: itself, those it belongs to at any depth, and PUBLIC.
 * @param {string} name
 * @param {Role[]} roles
 */
export function effectiveRoles(name, roles) {
  const names = new Set([name]);
  for (const each of names) {
    roles.find((role) => role.name === each)?.memberOf.forEach((parent) => names.add(parent));
  }
  return [...names.add(PUBLIC)].flatMap((each) => roles.filter((role) => role.name === each));
}

/** @param {string} name */
export function roleSql(name) {
  return name === PUBLIC ? "PUBLIC" : quoteName(name);
}

/** @param {string} password */
export function passwordSql(password) {
  return `PASSWORD '${password.replaceAll("'", "''")}'`;
}

/** @param {Grant} grant */
export function grantSql({ grantee, target, privileges }) {
  const clause = target.grantClause ?? target.clause;
  return `${target.prefix ?? ""}GRANT ${privileges.join(", ")}${clause} TO ${roleSql(grantee)}`;
}

/** @param {Grant} grant */
export function revokeSql({ grantee, target, privileges }) {
  // FOLLOW is what SELECT on all tables gives on a feed, and it ends with SELECT.
  const words = [...new Set(privileges.map((each) => (each === "FOLLOW" ? "SELECT" : each)))];
  return `${target.prefix ?? ""}REVOKE ${words.join(", ")}${target.clause} FROM ${roleSql(grantee)}`;
}

/**
 * @param {Target} target
 * @param {string} owner
 */
export function ownerSql({ object }, owner) {
  return `ALTER ${object} OWNER TO ${roleSql(owner)}`;
}

/** @param {string} sql */
export async function changeAccess(sql) {
  await query(sql);
}
