package dev.lockstep.calcite.standard;

import dev.lockstep.calcite.bridge.Opaque;
import dev.lockstep.calcite.bridge.Operators;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDialect;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.dialect.SqliteSqlDialect;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.pretty.SqlPrettyWriter;

/**
 * Prints a Calcite syntax tree as SQLite SQL. Names are quoted with backticks, because SQLite
 * treats an unknown double-quoted name as a string. Parameters are numbered, because a translation
 * may repeat them.
 */
final class SqliteDialect extends SqliteSqlDialect {
  private static final SqlDialect.Context CONTEXT =
      SqliteSqlDialect.DEFAULT_CONTEXT.withIdentifierQuoteString("`");

  /** The operators that Calcite, SQLite and PostgreSQL rank differently. */
  private static final Set<String> DISPUTED = Set.of("||", "->", "->>", "~");

  SqliteDialect() {
    super(CONTEXT);
  }

  /** Returns the node's text in SQLite's dialect. */
  String write(SqlNode node) {
    Writer writer = new Writer();
    node.unparse(writer, 0, 0);
    return writer.toString();
  }

  /**
   * Quotes without Unicode escapes. Calcite would write non-ASCII characters as {@code u&'\00fc'}.
   */
  @Override
  public void quoteStringLiteral(StringBuilder out, String charsetName, String value) {
    out.append('\'').append(value.replace("'", "''")).append('\'');
  }

  @Override
  public void unparseCall(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    if (call.getOperator() instanceof Opaque opaque) {
      opaque.unparse(writer, call, leftPrecedence, rightPrecedence);
      return;
    }
    switch (call.getKind()) {
      case ROW -> {
        SqlWriter.Frame list = writer.startList("(", ")");
        for (SqlNode operand : call.getOperandList()) {
          writer.sep(",");
          operand.unparse(writer, 0, 0);
        }
        writer.endList(list);
      }
      case WITHIN_GROUP -> {
        SqlCall aggregate = call.operand(0);
        writer.print(aggregate.getOperator().getName());
        SqlWriter.Frame list = writer.startList(SqlWriter.FrameTypeEnum.FUN_CALL, "(", ")");
        if (aggregate.getFunctionQuantifier() != null) {
          writer.keyword("DISTINCT");
        }
        for (SqlNode operand : aggregate.getOperandList()) {
          writer.sep(",");
          operand.unparse(writer, 0, 0);
        }
        writer.keyword("ORDER BY");
        SqlWriter.Frame order = writer.startList("", "");
        for (SqlNode item : (SqlNodeList) call.operand(1)) {
          writer.sep(",");
          item.unparse(writer, 0, 0);
        }
        writer.endList(order);
        writer.endList(list);
      }
      case COLLECTION_TABLE -> call.operand(0).unparse(writer, 0, 0);

      case BETWEEN -> {
        // Calcite would print BETWEEN ASYMMETRIC, which SQLite rejects.
        SqlOperator between = call.getOperator();
        SqlWriter.Frame frame = writer.startList("(", ")");
        call.operand(0).unparse(writer, between.getLeftPrec(), between.getRightPrec());
        writer.keyword(((SqlBetweenOperator) between).isNegated() ? "NOT BETWEEN" : "BETWEEN");
        call.operand(1).unparse(writer, between.getRightPrec(), between.getRightPrec());
        writer.keyword("AND");
        call.operand(2).unparse(writer, between.getRightPrec(), between.getRightPrec());
        writer.endList(frame);
      }

      // Without a frame, Calcite omits the parentheses of their subquery right after HAVING.
      case EXISTS, NOT, IS_NULL, IS_NOT_NULL, IS_TRUE, IS_NOT_TRUE, IS_FALSE, IS_NOT_FALSE -> {
        SqlWriter.Frame frame = writer.startList(SqlWriter.FrameTypeEnum.SIMPLE);
        super.unparseCall(writer, call, leftPrecedence, rightPrecedence);
        writer.endList(frame);
      }
      case CAST -> writeCast(writer, call);

      case LIKE, IN, NOT_IN, IS_DISTINCT_FROM, IS_NOT_DISTINCT_FROM ->
          writePredicate(writer, call, Math.max(leftPrecedence, rightPrecedence));
      default -> writeOther(writer, call, leftPrecedence, rightPrecedence);
    }
  }

  /**
   * Parenthesizes a predicate inside a comparison, because SQLite binds it less tightly than
   * Calcite.
   */
  private void writePredicate(SqlWriter writer, SqlCall call, int outerPrecedence) {
    boolean isCompared = outerPrecedence >= SqlStdOperatorTable.EQUALS.getLeftPrec();
    SqlWriter.Frame frame = writer.startList(isCompared ? "(" : "", isCompared ? ")" : "");
    super.unparseCall(writer, call, 0, 0);
    writer.endList(frame);
  }

  /**
   * Sets {@link #DISPUTED} operators apart from arithmetic and bit operators by parentheses, so
   * that every dialect reads the same tree.
   */
  private void writeOther(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    if (!isDisputed(call)) {
      super.unparseCall(writer, call, leftPrecedence, rightPrecedence);
      return;
    }
    boolean isOperand = Math.max(leftPrecedence, rightPrecedence) >= Operators.BITS;
    SqlWriter.Frame frame = writer.startList(isOperand ? "(" : "", isOperand ? ")" : "");
    if (call.operandCount() == 2) {
      // All dialects read a chain of one operator from left to right.
      boolean isChain =
          call.operand(0) instanceof SqlCall left && left.getOperator().equals(call.getOperator());
      int precedence = isChain ? 0 : Opaque.ATOM;
      call.operand(0).unparse(writer, precedence, precedence);
    }
    writer.literal(call.getOperator().getName());
    SqlNode last = call.operand(call.operandCount() - 1);
    boolean isCollated = last.getKind() == Operators.COLLATE;
    SqlWriter.Frame operand = writer.startList(isCollated ? "(" : "", isCollated ? ")" : "");
    last.unparse(writer, Opaque.ATOM, Opaque.ATOM);
    writer.endList(operand);
    writer.endList(frame);
  }

  private static boolean isDisputed(SqlCall call) {
    return !(call.getOperator() instanceof SqlFunction)
        && DISPUTED.contains(call.getOperator().getName());
  }

  /**
   * Writes a CAST with an unquoted type name. Calcite would quote types that it does not know, such
   * as TIMESTAMPTZ.
   */
  private void writeCast(SqlWriter writer, SqlCall call) {
    if (!(call.operand(1) instanceof SqlDataTypeSpec type)
        || !(type.getTypeNameSpec() instanceof SqlUserDefinedTypeNameSpec)) {
      super.unparseCall(writer, call, 0, 0);
      return;
    }
    SqlWriter.Frame frame = writer.startFunCall("CAST");
    call.operand(0).unparse(writer, 0, 0);
    writer.sep("AS");
    writer.literal(type.getTypeName().getSimple());
    writer.endFunCall(frame);
  }

  @Override
  public void unparseOffsetFetch(SqlWriter writer, SqlNode offset, SqlNode fetch) {
    unparseFetchUsingLimit(writer, offset, fetch);
  }

  @Override
  public boolean supportsNestedAggregations() {
    return false;
  }

  /** Disables Calcite's emulation of NULLS FIRST and NULLS LAST, which SQLite supports. */
  @Override
  public SqlNode emulateNullDirection(SqlNode node, boolean nullsFirst, boolean desc) {
    return null;
  }

  private final class Writer extends SqlPrettyWriter {
    Writer() {
      super(
          SqlPrettyWriter.config()
              .withDialect(SqliteDialect.this)
              .withAlwaysUseParentheses(false)
              .withQuoteAllIdentifiers(true)
              .withSelectListItemsOnSeparateLines(false)
              .withUpdateSetListNewline(false)
              .withIndentation(0)
              .withClauseStartsLine(false)
              .withValuesListNewline(false));
    }

    @Override
    public void dynamicParam(int index) {
      print("?" + index);
      setNeedWhitespace(true);
    }
  }
}
