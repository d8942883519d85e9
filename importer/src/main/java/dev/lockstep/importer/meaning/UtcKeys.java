package dev.lockstep.importer.meaning;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names the zone in an index or generated column that computes with an instant, as {@code
 * date(sold)} does. SQLite computes in UTC, and PostgreSQL's kind refuses to guess.
 */
public final class UtcKeys {
  private static final String IN_UTC = " AT TIME ZONE 'UTC'";

  private final EditedText text;
  private final Set<String> instants = new TreeSet<>(SqlNames.ORDER);

  private UtcKeys(String sql) {
    this.text = new EditedText(sql);
  }

  /** Runs a statement, and again with the zone if the node asks for one. */
  public static void execute(Statement statement, String sql) throws SQLException {
    try {
      statement.execute(sql);
    } catch (SQLException e) {
      boolean mayLackZone = SqlState.INVALID_OBJECT_DEFINITION.code().equals(e.getSQLState());
      String zoned = mayLackZone ? new UtcKeys(sql).withZone(sql, statement.getConnection()) : sql;
      if (zoned.equals(sql)) {
        throw e;
      }
      statement.execute(zoned);
    }
  }

  static boolean isInstant(String declaration) {
    return ColumnType.of(declaration).variant() == ColumnType.Variant.WITH_ZONE;
  }

  static boolean namesZone(Expression node) {
    return node.isCallOf("timezone")
        || (node.form() == Form.OPERATOR && node.name().equals("AT TIME ZONE"));
  }

  private String withZone(String sql, Connection database) throws SQLException {
    switch (SqliteMeaning.parse(sql)) {
      case Definition.CreateIndex index -> {
        readInstants(index.table(), database);
        index.key().expressions().forEach(this::convertOperands);
      }
      case Definition.CreateTable table -> {
        table.columns().stream()
            .filter(column -> isInstant(column.type().text()))
            .forEach(column -> instants.add(column.name()));
        table.columns().forEach(this::convertGenerated);
      }
      case null, default -> {}
    }
    return text.current();
  }

  private void readInstants(ObjectName table, Connection database) throws SQLException {
    String schema = table.schema() == null ? QualifiedName.PUBLIC : table.schema();
    try (PreparedStatement query =
        database.prepareStatement("SELECT name, type FROM pragma_table_xinfo(?)")) {
      query.setString(1, new QualifiedName(schema, table.name()).stored());
      try (ResultSet columns = query.executeQuery()) {
        while (columns.next()) {
          if (isInstant(columns.getString(2))) {
            instants.add(columns.getString(1));
          }
        }
      }
    }
  }

  private void convertGenerated(Definition.Column column) {
    for (Constraint constraint : column.constraints()) {
      if (constraint.rule() instanceof Constraint.Generated generated) {
        Expression value = generated.value();
        if (!instants.contains(column.name())) {
          convert(value);
        } else if (value.bare().form() != Form.COLUMN) {
          convert(value);
          text.replace(value.span(), "((" + text.current(value.span()) + ")" + IN_UTC + ")");
        }
      }
    }
  }

  /** Converts the instants below a node. One that is only sorted or compared needs no zone. */
  private void convertOperands(Expression node) {
    boolean keepsInstants =
        node.form() == Form.SORT_KEY || node.form() == Form.COMPARISON || namesZone(node);
    for (Expression operand : node.operands()) {
      if (!keepsInstants || operand.bare().form() != Form.COLUMN) {
        convert(operand);
      }
    }
  }

  private void convert(Expression node) {
    if (node.form() == Form.COLUMN && instants.contains(node.name())) {
      text.replace(node.span(), "(" + text.original(node.span()) + IN_UTC + ")");
    } else {
      convertOperands(node);
    }
  }
}
