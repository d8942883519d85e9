/**
 * Standard SQL that SQLite lacks: definitions are said again here in SQLite's own words, queries by
 * a {@link QueryTranslator}. Nothing here is loaded before SQLite's compiler has refused a text.
 */
package dev.lockstep.sql.standard;
