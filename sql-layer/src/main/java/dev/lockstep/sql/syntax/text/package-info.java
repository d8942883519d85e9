/** Tokenizes and splits SQL text, without asking SQLite. */
package dev.lockstep.sql.syntax.text;
