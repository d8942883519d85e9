/** @file The things on which rights can be granted, and how statements name them. */
import { distinctName, qualifiedSql } from "./catalog.js";
import { quoteName, shownName } from "./database.js";

/**
 * @typedef {object} Target
 * @property {string} label
 * @property {string} kind
 * @property {string} clause what stands between the privileges and TO, with a leading space
 * @property {string} [grantClause] replaces the clause in a GRANT
 * @property {string} [prefix] what stands before GRANT or REVOKE, with a trailing space
 * @property {string[]} privileges that it can have
 * @property {string} [note] on what a grant covers
 * @property {string} [object] what stands between ALTER and OWNER TO, if it can have an owner
 * @property {string} [owner] the role that may change its rights, if there is one
 */

const ON_TABLES = ["SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE", "REFERENCES", "TRIGGER"];
const ON_SEQUENCES = ["USAGE", "SELECT", "UPDATE"];
const ON_SCHEMAS = ["USAGE", "CREATE"];
const NEEDS_SCHEMA = "The grantee also needs USAGE on the schema.";

/** @type {Record<string, string[]>} by the word in ALTER DEFAULT PRIVILEGES */
const ON_NEW = {
  TABLES: ON_TABLES,
  SEQUENCES: ON_SEQUENCES,
  ROUTINES: ["EXECUTE"],
  SCHEMAS: ON_SCHEMAS,
};

/** @type {Target} */
export const EVERYTHING = {
  label: "Everything",
  kind: "unrestricted",
  clause: "",
  privileges: ["CREATE"],
  note: "This allows all that any owner may do, including reading and writing every table.",
};

/**
 * @param {string} name
 * @returns {Target}
 */
export function databaseTarget(name) {
  return {
    label: "The database",
    kind: "database",
    clause: ` ON DATABASE ${quoteName(name)}`,
    object: `DATABASE ${quoteName(name)}`,
    privileges: ["CONNECT", "TEMPORARY", "CREATE"],
    note: "CREATE allows creating schemas.",
  };
}

/**
 * @param {string} name
 * @returns {Target}
 */
export function schemaTarget(name) {
  return {
    label: `Schema ${name}`,
    kind: "schema",
    clause: ` ON SCHEMA ${quoteName(name)}`,
    object: `SCHEMA ${quoteName(name)}`,
    privileges: ON_SCHEMAS,
    note: "USAGE allows naming its objects, and CREATE creating some. Neither opens a table.",
  };
}

/**
 * @param {string} objects TABLES or SEQUENCES
 * @param {string} schema
 * @returns {Target}
 */
export function existingObjects(objects, schema) {
  return {
    label: `Existing ${objects.toLowerCase()} in ${schema}`,
    kind: "all",
    clause: ` ON ALL ${objects} IN SCHEMA ${quoteName(schema)}`,
    privileges: ON_NEW[objects],
    note: `This grants the rights on each of them, and not on later ones. ${NEEDS_SCHEMA}`,
  };
}

/**
 * Stands for Lockstep's own ALL TABLES without a schema. Only older releases granted this on
 * another schema than `public`.
 * @param {string} objects TABLES or SEQUENCES
 * @param {string} schema
 * @returns {Target}
 */
export function existingAndNewObjects(objects, schema) {
  return {
    ...existingObjects(objects, schema),
    label: `All ${objects.toLowerCase()} in ${schema}`,
    grantClause: " ON ALL TABLES",
    privileges: objects === "TABLES" ? ON_TABLES : ["USAGE"],
    note: "This covers each table, view and sequence of the schema, including future ones.",
  };
}

/**
 * @param {string} objects a key of ON_NEW
 * @param {string} [schema] undefined for every schema
 * @param {string} [creator] undefined for every creator
 * @returns {Target}
 */
export function newObjects(objects, schema, creator) {
  const place = objects === "SCHEMAS" ? "" : ` in ${schema ?? "any schema"}`;
  return {
    label: `New ${objects.toLowerCase()}${creator ? ` of ${creator}` : ""}${place}`,
    kind: "default",
    prefix: [
      "ALTER DEFAULT PRIVILEGES ",
      creator ? `FOR ROLE ${quoteName(creator)} ` : "",
      schema ? `IN SCHEMA ${quoteName(schema)} ` : "",
    ].join(""),
    clause: ` ON ${objects}`,
    privileges: ON_NEW[objects],
    note: "This covers what is created later, by any user.",
    owner: creator,
  };
}

/**
 * @param {string} name
 * @param {string} kind
 * @returns {Target}
 */
export function tableTarget(name, kind) {
  const sql = `${kind === "sequence" ? "SEQUENCE" : "TABLE"} ${qualifiedSql(name)}`;
  return {
    label: distinctName(name),
    kind,
    clause: ` ON ${sql}`,
    object: sql,
    privileges: kind === "sequence" ? ON_SEQUENCES : kind === "feed" ? ["SELECT"] : ON_TABLES,
    note: NEEDS_SCHEMA,
  };
}

/**
 * @param {string} name
 * @param {string} types
 * @returns {Target}
 */
export function routineTarget(name, types) {
  const sql = `ROUTINE ${qualifiedSql(name)}(${types})`;
  return {
    label: `${shownName(name)}(${types})`,
    kind: "routine",
    clause: ` ON ${sql}`,
    object: sql,
    privileges: ["EXECUTE"],
    note: NEEDS_SCHEMA,
  };
}

/**
 * A type has an owner, but no privileges.
 * @param {string} name
 * @param {string} kind enum or domain
 * @returns {Target}
 */
export function typeTarget(name, kind) {
  const object = `${kind === "domain" ? "DOMAIN" : "TYPE"} ${qualifiedSql(name)}`;
  return { label: shownName(name), kind, clause: "", object, privileges: [] };
}
