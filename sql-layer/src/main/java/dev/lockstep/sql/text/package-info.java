/** Tokenizes and splits SQL text, without asking SQLite. */
package dev.lockstep.sql.text;
