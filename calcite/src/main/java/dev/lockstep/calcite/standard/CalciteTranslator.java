package dev.lockstep.calcite.standard;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.translate.query.QueryTranslator;
import java.sql.SQLException;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlMerge;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates standard SQL to SQLite's dialect. Parses the statement with Apache Calcite, and
 * rewrites the constructs that SQLite does not support.
 */
public final class CalciteTranslator implements QueryTranslator {
  private static final Logger LOG = LoggerFactory.getLogger(CalciteTranslator.class);

  @Override
  public String translate(String sql, SchemaReader schema)
      throws UntranslatableException, SQLException {
    try {
      return statement(sql, schema);
    } catch (SqlParseException e) {
      LOG.debug("not standard SQL: {}", e.getMessage());
      return null;
    }
  }

  private static String statement(String sql, SchemaReader schema)
      throws UntranslatableException, SqlParseException, SQLException {
    ParserText text = ParserText.of(sql);
    SqliteDialect dialect = new SqliteDialect(text.slots());
    Rewriter rewriter = new Rewriter(dialect, schema);
    SqlNode parsed = StandardParser.parse(text);
    if (!parsed.isA(SqlKind.QUERY) && !parsed.isA(SqlKind.DML)) {
      // Calcite also parses DDL, including syntax that SQLite omits deliberately. Leave DDL
      // unchanged.
      return sql;
    }
    Labels.addTo(parsed, sql);
    if (parsed instanceof SqlMerge merge) {
      return new MergeStatement(rewriter, merge).translate();
    }
    return dialect.write(rewriter.rewrite(parsed));
  }
}
