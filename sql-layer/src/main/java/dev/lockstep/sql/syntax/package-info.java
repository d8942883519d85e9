/**
 * Parses statements that SQLite has accepted into trees whose nodes know their place in the text.
 */
package dev.lockstep.sql.syntax;
