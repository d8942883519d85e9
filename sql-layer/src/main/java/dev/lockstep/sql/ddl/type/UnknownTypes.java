package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.NearestNames;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The column types that Lockstep accepts without giving them a meaning. */
public final class UnknownTypes {
  /** Names that promise no more than SQLite does. */
  private static final Pattern SQLITE = Pattern.compile("ANY|NUM|\\w*BLOB|(LONG)?(VAR)?BINARY");

  /** Names whose columns keep SQLite's affinity, since they are meant for numbers or arrays. */
  private static final Pattern KEPT =
      Pattern.compile("(?sU)OID|YEAR|(NUM|DEC).*|.*(SERIAL|MONEY|INT(EGER|\\d*)\\b|\\[|ARRAY).*");

  private static final String STANDARD =
      "BIGINT BIGSERIAL BLOB BOOLEAN DATE DATETIME DECIMAL DOUBLE FLOAT INTEGER NUMERIC REAL SERIAL"
          + " SMALLINT TEXT TIME TIMESTAMP TIMESTAMPTZ UUID VARCHAR";

  private static final List<String> KNOWN =
      Stream.concat(
              Stream.of(STANDARD.split(" ")), TypeRegistry.ALL.stream().map(TypeDefinition::name))
          .sorted()
          .toList();

  private UnknownTypes() {}

  private static boolean isUnknown(String declaration) {
    return ColumnType.of(declaration).equals(ColumnType.ANY)
        && !SQLITE.matcher(nameOf(declaration)).matches();
  }

  private static String nameOf(String declaration) {
    return SqlNames.upper(StoredTypeName.shown(declaration))
        .replaceAll("\\([^()]*+\\)|\"", "")
        .strip();
  }

  /** Returns the declaration to store. With an unknown name, SQLite would turn '007' into 7. */
  static String stored(String written) {
    return isUnknown(written)
            && !StoredTypeName.isStored(written)
            && !KEPT.matcher(nameOf(written)).matches()
        ? StoredTypeName.ofUnknown(written)
        : written;
  }

  /** Returns a warning for each unknown type in a definition that has its stored names. */
  public static List<String> warnings(StatementTree definition) {
    return DeclaredTypes.ofColumns(definition).stream()
        .map(TypeName::text)
        .filter(UnknownTypes::isUnknown)
        .map(UnknownTypes::warning)
        .toList();
  }

  private static String warning(String declaration) {
    String name = nameOf(declaration);
    String advice =
        switch (name) {
          case "MACADDR", "MACADDR8" -> "; addresses compare as texts";
          case "XML" -> "; documents are plain texts";
          case "INTERVAL" -> "; write INTERVAL without digits";
          case "TIMETZ", "TIME WITH TIME ZONE" -> "; times compare as texts, so use TIME in UTC";
          case "TSVECTOR", "TSQUERY" -> "; for text search, use an FTS5 table";
          case "OID" -> "; there are no large objects, so keep bytes in a BYTEA";
          case "HSTORE" -> "; use JSONB";
          default ->
              TypeRegistry.named(name) != null
                  ? "; once all nodes are upgraded, convert the column with ALTER COLUMN … TYPE"
                  : NearestNames.best(name, KNOWN)
                      .map(near -> "; did you mean " + near + "?")
                      .orElse("");
        };
    return "the type " + name + " is unknown, so its values are not checked" + advice;
  }
}
