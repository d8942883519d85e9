/**
 * Parses SQL into syntax trees; {@link dev.lockstep.sql.syntax.SqlParser} is the entry. A tree
 * holds all that a statement means, so nothing has to be looked up in the text. A clause that the
 * text omits is null, or an empty list. Spans let a translator replace a node and keep the rest as
 * it was written.
 */
package dev.lockstep.sql.syntax;
