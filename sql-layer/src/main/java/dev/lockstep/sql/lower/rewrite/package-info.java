/** Names the rewrite rules, which make a statement faster without changing its result. */
package dev.lockstep.sql.lower.rewrite;
