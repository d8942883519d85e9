/**
 * Translates standard SQL that SQLite lacks. DDL is translated in this package, and queries by a
 * {@link QueryTranslator}.
 */
package dev.lockstep.sql.standard;
