package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.PathFunctions;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Writes out what a query of a body takes from its search path, apart from names. Once the body is
 * folded into a statement, later stages know only the path of that statement.
 */
final class PathConstants extends TreeWalker<RuntimeException> {
  private static final Pattern READS_PATH = Pattern.compile("(?i)current_schema|regclass");

  private final Namespace namespace;
  private final EditedText text;

  private PathConstants(String query, Namespace namespace) {
    this.namespace = namespace;
    this.text = new EditedText(query);
  }

  static String writtenInto(String query, Namespace namespace) throws StatementException {
    if (!READS_PATH.matcher(query).find()) {
      return query;
    }
    PathConstants constants = new PathConstants(query, namespace);
    constants.statement(ParsedStatement.of(query, Dialect.EXTENDED).tree());
    return constants.text.current();
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Form.CALL && SequenceNames.takesRelation(node.name())) {
      // The first argument has been resolved with the names.
      node.operands().stream().skip(1).forEach(this::expression);
      return;
    }
    super.expression(node);
    if (node.isWord("current_schema")
        || (node.isCallOf("current_schema") && node.operands().isEmpty())) {
      text.replace(node.span(), PathFunctions.currentSchema(namespace));
    } else if (node.isCallOf("current_schemas") && node.operands().size() == 1) {
      String argument = text.current(node.operand(0).span());
      text.replace(node.span(), "(" + PathFunctions.currentSchemas(argument, namespace) + ")");
    } else if (namesRelation(node) && node.operand(0).form() == Form.STRING) {
      qualify(node.operand(0));
    }
  }

  private static boolean namesRelation(Expression node) {
    return (node.isCallOf("to_regclass") && node.operands().size() == 1)
        || ((node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST)
            && SqlNames.same(node.name(), "regclass"));
  }

  /** A name that no schema has stays, because it may be that of a view of the catalog. */
  private void qualify(Expression literal) {
    Words words = Words.of(literal.name());
    if (words.size() != 1 || namespace.schema().schemas().size() == 1) {
      return;
    }
    String name = words.unquoted(0);
    String found = namespace.find(Namespace.Space.RELATION, null, name);
    String schema = found == null ? namespace.current() : QualifiedName.ofStored(found).schema();
    if (namespace.schema().schemas().stream()
        .anyMatch(each -> namespace.find(Namespace.Space.RELATION, each, name) != null)) {
      String prefix = SqlNames.quoted(Objects.requireNonNullElse(schema, "pg_catalog"));
      text.replace(literal.span(), Words.string(prefix + "." + literal.name()));
    }
  }
}
