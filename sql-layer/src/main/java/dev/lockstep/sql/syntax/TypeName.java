package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import java.util.List;

/**
 * A type. SQLite accepts any words as one.
 *
 * @param text the whole type as written; empty for no type
 * @param schema null unless the name is qualified
 * @param name the words without quotes, such as {@code timestamp with time zone}
 * @param modifiers what stands in parentheses, such as precision and scale
 * @param dimensions 0 unless the type is an array
 */
public record TypeName(
    Span span, String text, String schema, String name, List<String> modifiers, int dimensions) {}
