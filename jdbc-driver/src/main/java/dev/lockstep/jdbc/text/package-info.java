/** Reads and rewrites the text of a statement, without asking a node. */
package dev.lockstep.jdbc.text;
