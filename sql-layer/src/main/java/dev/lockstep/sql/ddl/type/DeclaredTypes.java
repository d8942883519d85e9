package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Resolves type names, and gives the columns that a client declares their {@link StoredTypeName}.
 * Stored definitions stay as they are, so older columns keep their meaning.
 */
public final class DeclaredTypes {
  private static final Map<String, CustomType> BUILT_IN =
      Map.of(
          "JSON",
          JsonType.JSON,
          "JSONB",
          JsonType.JSONB,
          "BYTEA",
          BytesType.BYTEA,
          "CITEXT",
          CitextType.CITEXT);

  private static final Pattern DIMENSION =
      Pattern.compile("(?i)(?:\\bARRAY\\s*+)?\\[[\\s\\d]*+]|(?<=[\\s)])ARRAY$");

  private DeclaredTypes() {}

  /** Returns the type that a client means by a name; {@link ColumnType#ANY} if it is unknown. */
  public static ColumnType resolve(String written, Catalog catalog)
      throws StatementException, SQLException {
    int dimensions = (int) DIMENSION.matcher(written).results().count();
    String element = DIMENSION.matcher(written).replaceAll("").strip();
    CustomType custom =
        dimensions > 0
            ? ArrayNames.of(resolve(element, catalog), dimensions)
            : named(Words.of(element), catalog);
    return custom == null ? ColumnType.of(written) : ColumnType.of(custom);
  }

  /** Whether a client's name may mean another type than the same name in a stored definition. */
  public static boolean mayBeCustom(String written) {
    return BUILT_IN.containsKey(SqlNames.upper(written))
        || ColumnType.of(written).equals(ColumnType.ANY);
  }

  private static CustomType named(Words words, Catalog catalog) throws SQLException {
    if (words.size() != 1) {
      return null;
    }
    CustomType builtIn = BUILT_IN.get(SqlNames.upper(words.unquoted(0)));
    return builtIn != null ? builtIn : enumNamed(words.unquoted(0), catalog);
  }

  /** Returns a statement with the stored names for the types of its columns. */
  public static String withStoredNames(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    if (isStoredForm(statement)) {
      return statement.sql();
    }
    EditedText text = new EditedText(statement.sql());
    for (TypeName written : ofColumns(statement.tree())) {
      ColumnType type = resolve(written.text(), catalog);
      text.replace(
          written.span(), type.custom() == null ? UnknownTypes.stored(written.text()) : type.sql());
    }
    return text.current();
  }

  /** Whether a stored table is run again, as in the import of a backup. */
  private static boolean isStoredForm(ParsedStatement statement) {
    return statement.tree() instanceof Definition.CreateTable table
        && (GeneratedNames.isCopiedTable(table.head().name().name())
            || table.columns().stream()
                .flatMap(column -> column.constraints().stream())
                .map(constraint -> constraint.span().in(statement.sql()))
                .anyMatch(sql -> TypeCheck.isTypeCheck(sql) && !DomainSql.isCheck(sql)));
  }

  /**
   * Returns a statement with the user's names in place of the stored names of its columns' types.
   */
  public static String withShownNames(String sql, StatementTree tree) {
    EditedText text = new EditedText(sql);
    for (TypeName type : ofColumns(tree)) {
      text.replace(type.span(), StoredTypeName.shown(type.text()));
    }
    return text.current();
  }

  /** Returns the types that a statement gives to columns. A STRICT table has only SQLite's. */
  static List<TypeName> ofColumns(StatementTree tree) {
    List<TypeName> types = new ArrayList<>();
    if (tree instanceof Definition.CreateTable table && !table.strict()) {
      table.columns().forEach(column -> types.add(column.type()));
    } else if (tree instanceof Definition.AlterTable alter) {
      for (Alteration action : alter.actions()) {
        if (action instanceof Alteration.AddColumn add) {
          types.add(add.column().type());
        } else if (action instanceof Alteration.SetType set) {
          types.add(set.type());
        } else if (action instanceof Alteration.Redefine redefine) {
          types.add(redefine.definition().type());
        }
      }
    }
    types.removeIf(type -> type.text().isEmpty());
    return types;
  }

  /** Leaves out the labels, so that the type equals that of a column. */
  private static CustomType enumNamed(String name, Catalog catalog) {
    EnumType declared = catalog.types().enumType(name);
    return declared == null ? null : new EnumType(declared.name(), null);
  }
}
