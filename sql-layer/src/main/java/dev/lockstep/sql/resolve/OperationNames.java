package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.resolve.StatementNames.Name;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Set;

/** Resolves the functions, types and sequences that one node of an expression names. */
record OperationNames(StatementNames names, Words words) {

  OperationNames(StatementNames names) {
    this(names, names.words);
  }

  void resolve(Expression node) throws StatementException {
    switch (node.form()) {
      case CALL -> call(node);
      case CAST, POSTFIX_CAST -> cast(node);
      case NEXT_VALUE -> {
        Words.Range tokens = words.range(node.span());
        names.use(names.at(tokens.end() - (node.qualifier() == null ? 1 : 3)), Space.RELATION);
      }
      default -> {}
    }
  }

  private void call(Expression call) throws StatementException {
    int first = words.range(call.span()).begin();
    // The parser reads some operators as calls.
    if (!words.isSymbol(first + 1, '(') || !SqlNames.same(call.name(), words.unquoted(first))) {
      return;
    }
    String function = names.useOrBuiltIn(names.at(first), Space.ROUTINE);
    if (SequenceNames.takesRelation(function) && !call.operands().isEmpty()) {
      relationIn(call.operand(0));
    }
  }

  /** Resolves a literal such as that of {@code nextval('billing.number')}. */
  private void relationIn(Expression value) throws StatementException {
    if (Set.of(Form.GROUP, Form.CAST, Form.POSTFIX_CAST).contains(value.form())) {
      relationIn(value.operand(0));
    } else if (value.form() == Form.STRING) {
      StatementNames text = new StatementNames(value.name(), names.namespace);
      if (text.words.size() > 0 && text.words.afterName(0) == text.words.size()) {
        text.use(text.at(0), Space.RELATION);
        if (!text.text().equals(value.name())) {
          names.replace(words.range(value.span()), Words.string(text.text()));
        }
      }
    }
  }

  private void cast(Expression cast) throws StatementException {
    int after = words.range(cast.operand(0).span()).end();
    int type = after + (cast.form() == Form.CAST ? 1 : 2);
    if (words.are(after, "AS") || words.isSymbol(after, ':')) {
      type(type);
    }
  }

  /** Resolves the type that begins at a token. */
  void type(int index) throws StatementException {
    if (words.is(index, SqlToken.Type.WORD) || words.is(index, SqlToken.Type.QUOTED)) {
      Name name = names.at(index);
      // PostgreSQL's name for an array type is that of its elements, after an underscore.
      String element =
          name.name().startsWith("_")
                  && names.namespace.find(Space.TYPE, name.schema(), name.name()) == null
              ? names.namespace.find(Space.TYPE, name.schema(), name.name().substring(1))
              : null;
      if (element == null) {
        names.useOrBuiltIn(name, Space.TYPE);
      } else {
        names.write(name, "_" + element);
      }
    }
  }
}
