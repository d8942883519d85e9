/** @file Reads users and their rights, and writes the statements that change them. */
import {
  distinctName,
  keyOf,
  listSchemas,
  listTables,
  qualifiedSql,
  queryCatalog,
  storedName,
} from "./catalog.js";
import { isStandardMode, query, quoteName, shownName } from "./database.js";
import { listRoutines } from "./routines.js";

/**
 * A user, a role, or PUBLIC.
 * @typedef {object} Role
 * @property {string} name
 * @property {boolean} isSuperuser by itself, not through another role
 * @property {boolean} hasPassword
 * @property {boolean} canLogIn
 * @property {string[]} memberOf
 */

/**
 * Something on which rights can be granted.
 * @typedef {object} Target
 * @property {string} label
 * @property {string} kind
 * @property {string} clause what stands between the privileges and TO, with a leading space
 * @property {string} [prefix] what stands before GRANT or REVOKE, with a trailing space
 * @property {string[]} privileges that it can have
 * @property {string} [note] on what a grant covers
 */

/** @typedef {{ grantee: string, target: Target, privileges: string[] }} Grant */
/** @typedef {{ roles: Role[], targets: Target[], grants: Grant[] }} Access */

/** The name of the role that everybody has. */
export const PUBLIC = "public";

const ON_TABLES = ["SELECT", "INSERT", "UPDATE", "DELETE"];
const ON_SEQUENCES = ["USAGE", "SELECT", "UPDATE"];
const ROUTINE = "ROUTINE ";

/** @type {Target} */
const DATABASE = {
  label: "The database",
  kind: "database",
  clause: "",
  privileges: ["CREATE"],
  note: "CREATE allows DDL, and includes reading and writing every table.",
};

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

/** Returns the routines as targets, and the grants on them. */
async function loadRoutineRights() {
  if (!(await isStandardMode())) return { targets: [], grants: [] };
  const [routines, rows] = await Promise.all([
    query(`SELECT proname || '_' || CAST(p.oid AS BIGINT) AS id,
        ${storedName("pronamespace", "proname")} AS name, oidvectortypes(proargtypes) AS types
      FROM pg_catalog.pg_proc p ORDER BY 2, 3`),
    // Unlike lockstep.grants, this view says which of several routines with one name is meant.
    query("SELECT grantee, specific_name FROM information_schema.routine_privileges"),
  ]);
  const byId = new Map(routines.map(({ id, name, types }) => [id, routineTarget(name, types)]));
  const grants = rows.flatMap(({ grantee, specific_name }) => {
    const target = byId.get(specific_name);
    const holder = grantee === "PUBLIC" ? PUBLIC : grantee;
    return target ? [{ grantee: holder, target, privileges: ["EXECUTE"] }] : [];
  });
  return { targets: [...byId.values()], grants };
}

async function loadRights() {
  const [schemas, tables, routines, onRoutines, rows] = await Promise.all([
    listSchemas(),
    listTables(),
    listRoutines(),
    loadRoutineRights(),
    query("SELECT grantee, object, privileges FROM lockstep.grants"),
  ]);
  const onTables = tables.map(({ name, kind }) => tableTarget(name, kind));
  const grants = rows
    .filter(({ object }) => !routines.some(({ name }) => ROUTINE + shownName(name) === object))
    .flatMap(({ grantee, object, privileges }) => {
      const held = privileges.split(", ");
      const targets = targetsNamed(object, onTables);
      return targets.map((target) => ({
        grantee,
        target,
        privileges: held.filter((each) => targets.length === 1 || target.privileges.includes(each)),
      }));
    })
    .filter(({ privileges }) => privileges.length > 0);
  return {
    targets: [...schemas.map(allTables), DATABASE, ...onTables, ...onRoutines.targets],
    grants: [...grants, ...onRoutines.grants],
  };
}

/**
 * Returns what the column `object` of `lockstep.grants` stands for.
 * @param {string} object
 * @param {Target[]} tables
 * @returns {Target[]}
 */
function targetsNamed(object, tables) {
  const [all, schema = "public"] = /^ALL TABLES(?: IN SCHEMA ([^]*))?$/.exec(object) ?? [];
  if (all) return [DATABASE, allTables(schema), allSequences(schema)];
  const [, future, within] = /^NEW (TABLES|SEQUENCES)(?: IN SCHEMA ([^]*))?$/.exec(object) ?? [];
  if (future) return [futureObjects(future, within)];
  const existing = tables.find(({ label }) => keyOf(label) === object);
  if (existing?.kind === "sequence") {
    // A grant that calls the sequence a table can give more, and must be revoked in the same way.
    const clause = existing.clause.replace("SEQUENCE", "TABLE");
    return [existing, { ...existing, clause, privileges: ["INSERT", "DELETE"] }];
  }
  if (existing) return [existing];
  // Rights belong to names, so they outlast their objects.
  return [{ label: object.replace(ROUTINE, ""), kind: "dropped", clause: "", privileges: [] }];
}

/**
 * @param {string} schema
 * @returns {Target}
 */
function allTables(schema) {
  return {
    label: `All tables in ${schema}`,
    kind: "schema",
    clause: ` ON ALL TABLES IN SCHEMA ${quoteName(schema)}`,
    privileges: ON_TABLES,
    note: "This covers each table and view of the schema, including future ones.",
  };
}

/**
 * @param {string} schema
 * @returns {Target}
 */
function allSequences(schema) {
  return {
    label: `All sequences in ${schema}`,
    kind: "schema",
    clause: ` ON ALL SEQUENCES IN SCHEMA ${quoteName(schema)}`,
    privileges: ["USAGE"],
  };
}

/**
 * @param {string} objects TABLES or SEQUENCES
 * @param {string | undefined} schema undefined for every schema
 * @returns {Target}
 */
function futureObjects(objects, schema) {
  return {
    label: `New ${objects.toLowerCase()} in ${schema ?? "any schema"}`,
    kind: "default",
    prefix: `ALTER DEFAULT PRIVILEGES ${schema ? `IN SCHEMA ${quoteName(schema)} ` : ""}`,
    clause: ` ON ${objects}`,
    privileges: objects === "TABLES" ? ON_TABLES : ON_SEQUENCES,
  };
}

/**
 * @param {string} name
 * @param {string} kind
 * @returns {Target}
 */
function tableTarget(name, kind) {
  const isSequence = kind === "sequence";
  return {
    label: distinctName(name),
    kind,
    clause: ` ON ${isSequence ? "SEQUENCE" : "TABLE"} ${qualifiedSql(name)}`,
    privileges: isSequence ? ON_SEQUENCES : ON_TABLES,
  };
}

/**
 * @param {string} name
 * @param {string} types
 * @returns {Target}
 */
function routineTarget(name, types) {
  return {
    label: `${shownName(name)}(${types})`,
    kind: "routine",
    clause: ` ON ROUTINE ${qualifiedSql(name)}(${types})`,
    privileges: ["EXECUTE"],
  };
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
  return `${target.prefix ?? ""}GRANT ${privileges.join(", ")}${target.clause} TO ${roleSql(grantee)}`;
}

/** @param {Grant} grant */
export function revokeSql({ grantee, target, privileges }) {
  return `${target.prefix ?? ""}REVOKE ${privileges.join(", ")}${target.clause} FROM ${roleSql(grantee)}`;
}

/** @param {string} sql */
export async function changeAccess(sql) {
  await query(sql);
}
