/** @file Reads routines and function triggers, each of which a node stores as a view. */
import { query } from "./database.js";

/** Finds the CREATE statement in the definition of such a view. */
const DEFINITION = /\*\/ ((?:'[^']*')+) AS definition/;

/** @param {string} prefix of the views' names */
async function readViews(prefix) {
  const views = await query(
    `SELECT name, sql FROM sqlite_schema
      WHERE type = 'view' AND instr(name, ?) = 1 ORDER BY name`,
    prefix.replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
  );
  return views.map(({ name, sql }) => ({
    name: name.slice(prefix.length),
    sql: DEFINITION.exec(sql)?.[1].slice(1, -1).replaceAll("''", "'") ?? sql,
    isEnabled: sql[sql.lastIndexOf(" AS enabled") - 1] === "1",
  }));
}

/** Returns name, kind and definition of each function and procedure. */
export async function listRoutines() {
  const views = await readViews("lockstep_routine_");
  return views.map(({ name, sql }) => ({ name, kind: sql.split(" ", 2)[1].toLowerCase(), sql }));
}

/**
 * Returns the definitions of a table's function triggers.
 * @param {string} table
 */
export async function listFunctionTriggers(table) {
  const views = await readViews(`lockstep_trigger_${table.length}_${table}_`);
  return views.map(({ sql, isEnabled }) => (isEnabled ? `${sql};` : `${sql}; -- disabled`));
}
