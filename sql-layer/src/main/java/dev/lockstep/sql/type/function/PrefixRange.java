package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The rule for LIKE with a computed pattern, such as {@code ?} or {@code ? || '%'}. SQLite searches
 * an index only for the prefix of a literal. This adds the range of the texts that begin like the
 * pattern.
 */
final class PrefixRange {
  private PrefixRange() {}

  /**
   * Returns a condition that all matches meet, or null if the rule does not apply.
   *
   * @param text the SQL that is matched
   * @param folding the function that has changed the case of the text, or an empty string
   */
  static @Nullable String of(
      Call call, String text, String pattern, String escape, String folding) {
    Context context = call.context();
    Bound subject = call.node().operand(0);
    Bound written = call.node().operand(1);
    if (!context.searches(RewriteRule.PREFIX_RANGE)
        || written.literal() != null
        || !(subject.is(Kind.TEXT) || CitextTypes.isCitext(subject))
        || !Operand.isRepeatable(subject)
        || pattern.length() > Operand.REPEATED_CHARACTERS_MAX
        || written.contains(part -> part.isSubquery() || part.meaning().isVolatile())
        || !StoredColumn.isIndexedIn(
            subject, context, index -> folding.isEmpty() || index.hasExpression())
        || !hasPrefix(written, context)
        || !context.applies(RewriteRule.PREFIX_RANGE)) {
      return null;
    }
    String wildcards = "replace(replace(%s, '_', '%%'), %s, '%%')".formatted(pattern, escape);
    String prefix =
        "%s(substr(%s, 1, instr(%s || '%%', '%%') - 1))".formatted(folding, pattern, wildcards);
    // No character has the byte FF, so it sorts after every continuation of the prefix.
    return "(%s) BETWEEN %2$s COLLATE BINARY AND (%2$s || x'FF') COLLATE BINARY"
        .formatted(text, prefix);
  }

  /**
   * Guesses from the pattern's first operand. The range of an empty prefix is right too, but slower
   * to read than the table.
   */
  private static boolean hasPrefix(Bound pattern, Context context) {
    Bound first = pattern;
    while (!first.operands().isEmpty()) {
      first = first.operand(0);
    }
    if (first.form() == Form.PARAMETER) {
      return context.assumes(new Assumption.HasPrefix(Integer.parseInt(first.name())));
    } else if (first.literal() instanceof String literal) {
      return new Assumption.HasPrefix(1).holdsFor(new Object[] {literal});
    }
    // As in child.path LIKE parent.path || '%'.
    return first.form() == Form.COLUMN && pattern.is(Form.CONCATENATION);
  }
}
