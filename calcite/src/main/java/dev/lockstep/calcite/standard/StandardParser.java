package dev.lockstep.calcite.standard;

import org.apache.calcite.avatica.util.Casing;
import org.apache.calcite.avatica.util.Quoting;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParseException;
import org.apache.calcite.sql.parser.SqlParser;
import org.apache.calcite.sql.parser.babel.SqlBabelParserImpl;
import org.apache.calcite.sql.validate.SqlConformanceEnum;

/** Parses SQL with Calcite's most permissive parser (Babel), preserving the case of identifiers. */
public final class StandardParser {
  /** The maximum identifier length, large enough for any name in 1 MiB of SQL. */
  private static final int NAME_LENGTH_MAX = 1 << 20;

  private static final SqlParser.Config CONFIG =
      SqlParser.config()
          .withParserFactory(SqlBabelParserImpl.FACTORY)
          .withQuoting(Quoting.DOUBLE_QUOTE)
          .withQuotedCasing(Casing.UNCHANGED)
          .withUnquotedCasing(Casing.UNCHANGED)
          .withCaseSensitive(false)
          .withConformance(SqlConformanceEnum.BABEL)
          .withIdentifierMaxLength(NAME_LENGTH_MAX);

  private StandardParser() {}

  /** Parses a statement. */
  public static SqlNode parse(ParserText text) throws SqlParseException {
    return SqlParser.create(text.text(), CONFIG).parseStmt();
  }

  /** Parses an expression. */
  static SqlNode parseExpression(ParserText text) throws SqlParseException {
    return SqlParser.create(text.text(), CONFIG).parseExpression();
  }
}
