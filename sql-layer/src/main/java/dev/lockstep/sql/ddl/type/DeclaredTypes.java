package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives the columns that a client declares their {@link StoredTypeName}. Stored definitions stay as
 * they are, so older columns keep their meaning.
 */
public final class DeclaredTypes {
  private DeclaredTypes() {}

  /** Returns a statement whose new columns have a domain's base type and checks in its place. */
  public static String withoutDomains(ParsedStatement statement, UserTypes types)
      throws StatementException {
    EditedText text = new EditedText(statement.sql());
    new TreeWalker<StatementException>() {
      @Override
      protected void column(Definition.Column column) throws StatementException {
        Domain domain = types.domainNamedBy(column.type().text());
        if (domain != null) {
          text.replace(column.type().span(), DomainSql.declaration(domain, column));
        }
      }
    }.statement(statement.tree());
    return text.current();
  }

  /** Returns a statement with the stored names for the types of its columns. */
  public static String withStoredNames(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    if (isStoredForm(statement)) {
      return statement.sql();
    }
    EditedText text = new EditedText(statement.sql());
    for (TypeName written : ofColumns(statement.tree())) {
      ColumnType type = TypeNames.resolve(written.text(), catalog);
      text.replace(written.span(), storedName(written, type));
    }
    return text.current();
  }

  /** Returns what SQLite is to store for a type that a client has written. */
  public static String storedName(TypeName written, ColumnType type) {
    if (type.custom() != null) {
      return type.sql();
    } else if (!becomesWide(written)) {
      return UnknownTypes.stored(written.text());
    }
    String modifiers = String.join(",", written.modifiers());
    return StoredTypeName.ofWide(
        written.name() + (modifiers.isEmpty() ? "" : "(" + modifiers + ")"));
  }

  /** Whether a declaration allows long decimals. MONEY has no precision to say so. */
  public static boolean becomesWide(TypeName written) {
    ColumnType type = ColumnType.of(written.text());
    return !type.isWide() && type.widened().isWide() && !SqlNames.same("MONEY", written.name());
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
   * Returns a statement with the user's names in place of the stored names of its columns' types
   * and collations.
   */
  public static String withShownNames(String sql, StatementTree tree) {
    EditedText text = new EditedText(sql);
    for (TypeName type : ofColumns(tree)) {
      text.replace(type.span(), StoredTypeName.shown(type.text()));
    }
    DeclaredCollations.show(sql, tree, text);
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
}
