package dev.lockstep.importer.shared;

import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.QualifiedText;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Predicate;

/** Translates between the names that a user types and the stored names of objects. */
public final class TypedNames {
  private final Connection connection;
  private final Schema schema;

  public TypedNames(Connection connection) throws SQLException {
    this.connection = connection;
    this.schema = new SchemaReader().readFromNode(connection);
  }

  public Schema schema() {
    return schema;
  }

  /** Returns the SQL that shows a stored name, given as SQL, as {@code schema.name}. */
  public static String shown(String stored) {
    return "replace(%s, '%s', '.')".formatted(stored, QualifiedName.SEPARATOR);
  }

  /** Returns a definition with {@code schema.name} for each stored name. */
  public String inSql(String definition) {
    return new QualifiedText(schema.schemas()).of(definition);
  }

  /** Returns the stored name of a table or view. */
  public String relation(String typed) throws SQLException {
    return stored(typed, stored -> schema.relation(stored) != null);
  }

  /** Returns the stored name that a typed name means, with its schema or on the search path. */
  public String stored(String typed, Predicate<String> exists) throws SQLException {
    Words words = Words.of(typed);
    String qualifier = words.size() == 3 && words.isSymbol(1, '.') ? words.unquoted(0) : null;
    if (qualifier != null && schema.schemaNamed(qualifier) != null) {
      return storedIn(qualifier, words.unquoted(2));
    }
    String name = words.size() == 1 && typed.startsWith("\"") ? words.unquoted(0) : typed;
    if (schema.schemas().size() > 1) {
      try (Statement statement = connection.createStatement();
          ResultSet path = statement.executeQuery("SELECT unnest(current_schemas(FALSE))")) {
        while (path.next()) {
          String stored = storedIn(path.getString(1), name);
          if (exists.test(stored)) {
            return stored;
          }
        }
      }
    }
    return name;
  }

  private String storedIn(String qualifier, String name) {
    String known = schema.schemaNamed(qualifier);
    return known == null ? name : new QualifiedName(known, name).stored();
  }
}
