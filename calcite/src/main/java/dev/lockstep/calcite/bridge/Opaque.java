package dev.lockstep.calcite.bridge;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * An operator for a construct of SQLite that Calcite lacks. It prints fixed words between its
 * operands, which stay visible to every rule that walks the tree. Its name consists of these words,
 * so that equal constructs have equal names.
 */
public final class Opaque extends SqlSpecialOperator {
  /** A precedence at which every operation and query is printed in parentheses, but no call. */
  public static final int ATOM = 90;

  /** The text before each operand, and after the last. */
  private final List<String> words;

  private final int operandPrecedence;

  private Opaque(SqlKind kind, List<String> words, int operandPrecedence) {
    super(String.join(" ", words), kind, MDX_PRECEDENCE + 2);
    this.words = words;
    this.operandPrecedence = operandPrecedence;
  }

  /**
   * Builds a call, which is never put in parentheses itself.
   *
   * @param operandPrecedence operands that bind less tightly are printed in parentheses
   * @param parts strings and operands, in the order of the text
   */
  static SqlCall call(SqlKind kind, int operandPrecedence, Object... parts) {
    List<String> words = new ArrayList<>();
    List<SqlNode> operands = new ArrayList<>();
    String pending = "";
    for (Object part : parts) {
      if (part instanceof SqlNode operand) {
        words.add(pending);
        operands.add(operand);
        pending = "";
      } else {
        pending +=
            pending.isEmpty() || pending.endsWith("(") || part.equals(")") ? part : " " + part;
      }
    }
    words.add(pending);
    return new Opaque(kind, words, operandPrecedence).createCall(SqlParserPos.ZERO, operands);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    SqlWriter.Frame frame = writer.startList(SqlWriter.FrameTypeEnum.SIMPLE);
    for (int i = 0; i < words.size(); i++) {
      if (!words.get(i).isEmpty()) {
        writer.print(words.get(i));
        writer.setNeedWhitespace(!words.get(i).endsWith("("));
      }
      if (i < call.operandCount()) {
        call.operand(i).unparse(writer, operandPrecedence, operandPrecedence);
      }
    }
    writer.endList(frame);
  }
}
