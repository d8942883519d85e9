package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.sql.syntax.text.Words;

/** Runs EXECUTE. Its text sees no variables, but the values of USING as {@code $1} and so on. */
record DynamicSql(Evaluator evaluator) {

  /** Returns the result of the text's last statement. */
  Table execute(String statement, Scope scope) throws StatementException {
    Words words = Words.of(statement);
    int using = Evaluator.indexOf(words, "USING");
    if (using == 1 || using == words.size() - 1) {
      throw Refusal.of(Refusal.SYNTAX, "syntax error: EXECUTE lacks an expression");
    }
    Object text = evaluator.value(words.text(1, using), VariableType.TEXT, scope).stored();
    if (text == null) {
      throw Refusal.of(SqlState.NULL_VALUE_NOT_ALLOWED, "query string argument of EXECUTE is null");
    }
    Scope parameters = new Scope(null, null);
    if (using < words.size()) {
      int position = 0;
      for (Words.Range item : words.items(using + 1, words.size())) {
        parameters.declare(
            "$" + ++position,
            scope.namedBy(words.text(item)) instanceof Variable.Scalar variable
                ? variable.value
                : evaluator.value(evaluator.resolve(words.text(item), scope)));
      }
    }
    Table result = Table.EMPTY;
    for (String piece : StatementSplitter.split(ClientTokens.withStandardComments((String) text))) {
      String sql = ClientTokens.withStandardQuotes(piece);
      if (Words.of(sql).are(0, "EXECUTE")) {
        throw Refusal.unsupported("there are no prepared statements to EXECUTE; write their SQL");
      }
      result = evaluator.statement(sql, parameters);
    }
    return result;
  }
}
