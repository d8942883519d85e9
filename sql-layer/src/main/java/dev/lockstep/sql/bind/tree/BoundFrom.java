package dev.lockstep.sql.bind.tree;

import java.util.List;
/**
 * A FROM clause, which may be empty.
 *
 * @param expressions the ON conditions and the arguments of functions, also of nested joins
 */
public record BoundFrom(List<BoundJoin> joins, List<Bound> expressions) {}
