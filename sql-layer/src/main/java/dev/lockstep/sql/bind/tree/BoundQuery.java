package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.QueryTree;
/** A query whose names are resolved. */
public record BoundQuery(QueryTree tree, Relation result) {}
