package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Schema} from SQLite's schema table and the stored catalog. Reading only lists the
 * definitions; each is decoded when somebody asks about it. An unchanged object is taken over from
 * the schema that was read before, with all that has been decoded of it. Thread-safe.
 */
public final class SchemaReader {
  /** The indexes of keys have no definition. With the alias, a node gives the stored forms. */
  private static final String DEFINITIONS =
      "SELECT type, name, tbl_name, sql FROM main.sqlite_schema AS stored_schema"
          + " WHERE sql IS NOT NULL";

  private static final String IN_ORDER = " ORDER BY rowid";

  /** A resumed transaction must read the same rows again, and internal tables come and go. */
  private static final String OF_THE_USER = " AND substr(name, 1, 7) <> 'sqlite_'" + IN_ORDER;

  private static final String SHOWN_TEXTS =
      "SELECT type, name, sql FROM sqlite_schema WHERE sql IS NOT NULL" + OF_THE_USER;

  private static final String SHADOW_TABLES =
      "SELECT name FROM temp.pragma_table_list WHERE schema = 'main' AND type = 'shadow' ORDER BY"
          + " name";

  /**
   * The query with which a client asks for the {@link StoredCatalog#DEFINING_ROWS}, since it cannot
   * name the table. A node that has none runs the query as it is.
   */
  public static final String CATALOG_QUERY =
      "SELECT name, 0, 0"
          + ", NULL".repeat(ObjectTable.PROPERTIES.size())
          + " FROM sqlite_schema AS stored_catalog WHERE name IS NULL";

  /** Gives the user's text for a stored form, or null. */
  public interface Texts {
    @Nullable String of(StoredDefinition stored);
  }

  /** The latest result. It only saves work, so it need not be of the latest version. */
  private volatile Schema previous;

  public SchemaReader() {
    this(Schema.EMPTY);
  }

  public SchemaReader(Schema previous) {
    this.previous = previous;
  }

  /** Returns a catalog that shares nothing with others, for work that no session affects. */
  public static Catalog catalogOf(Connection connection) throws SQLException {
    return new SchemaReader().catalog(connection, ClientOptions.DEFAULT);
  }

  public Catalog catalog(Connection connection, ClientOptions options) throws SQLException {
    return new Catalog(connection, options, () -> read(connection));
  }

  /** Reads the schema that a connection sees, with the written texts that the database keeps. */
  public Schema read(Connection connection) throws SQLException {
    Map<String, String> texts = writtenTexts(connection);
    return read(connection, StoredCatalog.read(connection), stored -> texts.get(stored.sql()));
  }

  /**
   * Reads through the driver, without internal objects. A node shows the written texts in place of
   * the stored forms. The OIDs and dialects are not those of the node.
   */
  public Schema readFromNode(Connection node) throws SQLException {
    Map<List<String>, String> texts = new HashMap<>();
    try (Statement statement = node.createStatement();
        ResultSet row = statement.executeQuery(SHOWN_TEXTS)) {
      while (row.next()) {
        texts.put(List.of(row.getString(1), row.getString(2)), row.getString(3));
      }
    }
    return read(
        node,
        DEFINITIONS + OF_THE_USER,
        StoredCatalog.read(node, CATALOG_QUERY),
        stored -> texts.get(List.of(stored.type(), stored.name())));
  }

  /** Reads a connection's definitions, with the given rows of the catalog and written texts. */
  public Schema read(Connection connection, Map<ObjectId, CatalogRow> rows, Texts texts)
      throws SQLException {
    return read(connection, DEFINITIONS + IN_ORDER, rows, texts);
  }

  private Schema read(
      Connection connection, String query, Map<ObjectId, CatalogRow> rows, Texts texts)
      throws SQLException {
    List<StoredDefinition> definitions = definitions(connection, query);
    Set<String> shadowTables = new HashSet<>();
    if (definitions.stream().anyMatch(DecodedObject::isVirtualTable)) {
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery(SHADOW_TABLES)) {
        while (row.next()) {
          shadowTables.add(row.getString(1));
        }
      }
    }
    return schemaOf(definitions, shadowTables, rows, texts);
  }

  /**
   * Like {@link #read(Connection, Map, Texts)}, if the connection has only gained objects since
   * this reader has read it, and no virtual or shadow table. Lists only the new objects.
   */
  public Schema readAdded(Connection connection, Map<ObjectId, CatalogRow> rows, Texts texts)
      throws SQLException {
    List<StoredDefinition> definitions = new ArrayList<>();
    Set<String> shadowTables = new HashSet<>();
    for (SchemaObject object : previous.objects()) {
      definitions.add(object.stored());
      if (object.kind() == SchemaObject.Kind.SHADOW_TABLE) {
        shadowTables.add(object.name());
      }
    }
    String newOnes = DEFINITIONS + IN_ORDER + " LIMIT -1 OFFSET " + definitions.size();
    definitions.addAll(definitions(connection, newOnes));
    return schemaOf(definitions, shadowTables, rows, texts);
  }

  private Schema schemaOf(
      List<StoredDefinition> definitions,
      Set<String> shadowTables,
      Map<ObjectId, CatalogRow> recorded,
      Texts texts) {
    Map<ObjectId, CatalogRow> rows =
        StoredCatalog.completed(
            recorded,
            definitions.stream()
                .filter(each -> !DecodedObject.isInternal(each))
                .map(ObjectId::of)
                .toList());
    Schema known = previous;
    List<SchemaObject> objects = new ArrayList<>(definitions.size());
    for (StoredDefinition stored : definitions) {
      String text = texts.of(stored);
      boolean isShadow = stored.type().equals("table") && shadowTables.contains(stored.name());
      CatalogRow row = rows.getOrDefault(ObjectId.of(stored), CatalogRow.EMPTY);
      objects.add(
          known.object(stored) instanceof DecodedObject old
                  && old.isMadeOf(stored, row, text, isShadow)
              ? old
              : new DecodedObject(stored, row, text, isShadow));
    }
    Schema schema = objects.equals(known.objects()) ? known : new Schema(objects);
    previous = schema;
    return schema;
  }

  private static List<StoredDefinition> definitions(Connection connection, String query)
      throws SQLException {
    List<StoredDefinition> definitions = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      while (row.next()) {
        definitions.add(
            new StoredDefinition(
                row.getString(1), row.getString(2), row.getString(3), row.getString(4)));
      }
    }
    return definitions;
  }

  private static Map<String, String> writtenTexts(Connection connection) throws SQLException {
    Map<String, String> texts = new HashMap<>();
    if (WrittenTexts.hasTable(connection)) {
      try (Statement statement = connection.createStatement();
          ResultSet row =
              statement.executeQuery("SELECT stored, written FROM main." + WrittenTexts.TABLE)) {
        while (row.next()) {
          texts.put(row.getString(1), row.getString(2));
        }
      }
    }
    return texts;
  }
}
