package dev.lockstep.sql.bind.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A FROM clause, which may be empty.
 *
 * @param expressions the ON conditions and the arguments of functions, also of nested joins
 * @param sets the rows of the set-returning functions in the select list
 */
public record BoundFrom(
    List<BoundJoin> joins, List<Bound> expressions, BoundJoin.@Nullable Inlined sets) {}
