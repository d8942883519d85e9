package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.value.TypeKey;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.GinDefinition;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** PostgreSQL's rules for naming a constraint, index or sequence: {@code table_columns_label}. */
public final class GeneratedNames {
  /** How the provisional name of a table begins during an import. No generated name may keep it. */
  public static final String IMPORT_PREFIX = "lockstep_import_";

  /** Follows the import's id in the name of a table whose definition it has translated. */
  public static final String TRANSLATED = "t";

  private static final Pattern COPIED = Pattern.compile(IMPORT_PREFIX + "[0-9a-f]++_");

  private static final Pattern COMPANION =
      Pattern.compile(
          TypeRegistry.INDEXED.stream()
              .map(type -> type.key().companion().label())
              .collect(Collectors.joining("|", "(?s).*_(", ")_[0-9a-f]{8}")));

  private static final int BYTES_MAX = 63;

  private GeneratedNames() {}

  /** Whether an import copies this table from SQLite, where a JSONB column may hold anything. */
  public static boolean isCopiedTable(String name) {
    return COPIED.matcher(name).lookingAt();
  }

  /**
   * Joins the parts of a name, and shortens the longer one until the name fits. The result is a
   * stored name in the table's schema.
   *
   * @param attempt how many earlier choices were taken; it follows the label unless it is 0
   */
  public static String of(String storedTable, List<String> columns, String label, int attempt) {
    QualifiedName owner = QualifiedName.ofStored(storedTable);
    String table = owner.name();
    String ending = "_" + label + (attempt == 0 ? "" : attempt);
    String middle = String.join("_", columns);
    String separator = columns.isEmpty() ? "" : "_";
    int tableBytes = bytes(table);
    int middleBytes = bytes(middle);
    while (tableBytes + separator.length() + middleBytes + ending.length() > BYTES_MAX) {
      if (tableBytes > middleBytes) {
        tableBytes--;
      } else {
        middleBytes--;
      }
    }
    return owner
        .sibling(clipped(table, tableBytes) + separator + clipped(middle, middleBytes) + ending)
        .stored();
  }

  /** Returns the first name that no table, view, index or constraint has. */
  public static String unused(String table, List<String> columns, String label, Catalog catalog)
      throws SQLException {
    for (int attempt = 0; ; attempt++) {
      String name = of(table, columns, label, attempt);
      if (!catalog.isUsed(name) && catalog.tableWithConstraint(name) == null) {
        return name;
      }
    }
  }

  /** Returns what stands for the keys of an index in its name. */
  public static List<String> namesOf(List<Expression> sortKeys) {
    List<String> columns = new ArrayList<>();
    for (Expression key : sortKeys) {
      String column = nameOf(key);
      for (int number = 1; columns.contains(column); number++) {
        column = nameOf(key) + number;
      }
      columns.add(column);
    }
    return columns;
  }

  private static String nameOf(Expression key) {
    return switch (key.form()) {
      case SORT_KEY, COLLATE, GROUP, CAST, POSTFIX_CAST -> nameOf(key.operand(0));
      case COLUMN -> key.name();
      case CALL ->
          key.isCallOf(GinDefinition.KEY) && key.operands().size() == 2
              ? nameOf(key.operand(1))
              : key.name().replaceFirst("^lockstep_", "");
      default -> "expr";
    };
  }

  /** Returns a name as PostgreSQL stores it. */
  public static String clipped(String name) {
    QualifiedName parts = QualifiedName.ofStored(name);
    return parts.sibling(clipped(parts.name(), BYTES_MAX)).stored();
  }

  private static String clipped(String name, int bytesMax) {
    CharBuffer characters = CharBuffer.wrap(name);
    StandardCharsets.UTF_8.newEncoder().encode(characters, ByteBuffer.allocate(bytesMax), true);
    return name.substring(0, characters.position());
  }

  private static int bytes(String name) {
    return name.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Names the index that accompanies a key or index whose columns compare by a {@link TypeKey}. */
  public static String companionIndex(
      String table, String columns, TypeKey key, String definition) {
    return "%s_%s_%s_%08x"
        .formatted(table, columns, key.companion().label(), definition.hashCode());
  }

  public static boolean isCompanionIndex(String name) {
    return COMPANION.matcher(name).matches();
  }
}
