package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns {@linkplain QualifiedName#stored stored names} into those that one client sees. */
final class Naming {
  static final Oid PG_CATALOG = new Oid(11, CatalogViews.NAME);
  static final Oid INFORMATION_SCHEMA = new Oid(13_207, InformationSchema.NAME);
  private static final Oid PUBLIC = new Oid(2_200, Schema.PUBLIC);

  /** The schemas of the user's objects. If {@code public} has a second name, they show that. */
  private final Map<String, Oid> byName = new TreeMap<>(SqlNames.ORDER);

  private final List<Oid> namespaces = new ArrayList<>(List.of(PG_CATALOG, PUBLIC));

  private final Map<String, String> names = new HashMap<>();
  private final Namespace path;

  Naming(Catalog catalog) throws SQLException {
    path = catalog.namespace();
    byName.put(Schema.PUBLIC, PUBLIC);
    for (SchemaObject schema : catalog.schema().objects(Kind.SCHEMA_NAME, Kind.SCHEMA)) {
      Oid oid = new Oid(schema.oid(), Sequence.spelled(schema.name()));
      namespaces.add(oid);
      byName.put(schema.kind() == Kind.SCHEMA ? schema.name() : Schema.PUBLIC, oid);
    }
    namespaces.add(INFORMATION_SCHEMA);
  }

  /** Returns the rows of {@code pg_namespace}. */
  List<Oid> namespaces() {
    return namespaces;
  }

  Oid namespaceOf(String stored) {
    return namespace(QualifiedName.ofStored(stored).schema());
  }

  Oid namespace(String schema) {
    return byName.getOrDefault(schema, new Oid(0, Sequence.spelled(schema)));
  }

  /** Returns a schema's name as the views show it. */
  String schema(String schema) {
    return names.computeIfAbsent(schema, key -> nameOf(namespace(key)));
  }

  /** Returns the name of one of the {@link #namespaces}, without quotes. */
  static String nameOf(Oid namespace) {
    return Words.of(namespace.name()).unquoted(0);
  }

  /** Whether an object can be named without its schema. */
  boolean isVisible(Space space, String stored) {
    QualifiedName name = QualifiedName.ofStored(stored);
    int position = indexOnPath(name.schema());
    return position >= 0
        && path.path().subList(0, position).stream()
            .noneMatch(
                earlier -> path.exists(space, new QualifiedName(earlier, name.name()).stored()));
  }

  private int indexOnPath(String schema) {
    return path.path().stream().map(SqlNames::lower).toList().indexOf(SqlNames.lower(schema));
  }

  Oid oid(Space space, long number, String stored) {
    return new Oid(number, spelled(space, stored));
  }

  /** Returns an object's name as SQL spells it, with its schema unless it is visible. */
  String spelled(Space space, String stored) {
    return isVisible(space, stored) ? local(stored) : qualified(stored);
  }

  static String local(String stored) {
    return Sequence.spelled(QualifiedName.localPart(stored));
  }

  String qualified(String stored) {
    QualifiedName name = QualifiedName.ofStored(stored);
    return (name.isInPublic() ? Schema.PUBLIC : namespace(name.schema()).name())
        + "."
        + local(stored);
  }

  /** Returns the ways to write an object's name, in lower case and without quotes. */
  List<String> keysOf(Space space, String stored) {
    QualifiedName name = QualifiedName.ofStored(stored);
    List<String> keys = new ArrayList<>();
    keys.add(key(name.schema() + "." + name.name()));
    keys.add(key(namespace(name.schema()).name() + "." + name.name()));
    if (!name.isInPublic()) {
      keys.add(key(stored));
    }
    if (isVisible(space, stored)) {
      keys.add(key(name.name()));
    }
    return keys;
  }

  /** As everywhere in Lockstep, names are found regardless of their case. */
  static String key(String written) {
    return SqlNames.lower(written.replace("\"", ""));
  }

  /** Returns a part of a definition, or null, with each stored name as this client spells it. */
  String inSql(String sql) {
    return respell(sql, true);
  }

  /** Like {@link #inSql}, but tables and called functions keep their schemas. */
  String inSqlForAnyPath(String sql) {
    return respell(sql, false);
  }

  private String respell(String sql, boolean followsPath) {
    if (sql == null || sql.indexOf(QualifiedName.SEPARATOR) < 0) {
      return sql;
    }
    Words words = Words.of(sql);
    return words.replaceEach(i -> {
      String stored = words.unquoted(i);
      QualifiedName name = QualifiedName.ofStored(stored);
      if (name.isInPublic() || !byName.containsKey(name.schema().replace("\"", ""))) {
        return null;
      } else if (!words.is(i, SqlToken.Type.STRING)) {
        Space space = spaceOf(words, i, followsPath);
        return space == null ? qualified(stored) : spelled(space, stored);
      }
      boolean namesSequence = i > 1 && words.isOneOf(i - 2, "NEXTVAL", "CURRVAL", "SETVAL");
      return namesSequence ? Words.string(spelled(Space.RELATION, stored.replace("\"", ""))) : null;
    });
  }

  /** Returns what a stored name means at its place, or null if it must keep its schema there. */
  private @Nullable Space spaceOf(Words words, int at, boolean followsPath) {
    String stored = words.unquoted(at);
    if (at > 0 && words.isSymbol(at - 1, ':')) {
      return Space.TYPE;
    } else if (at > 1 && words.are(at - 2, "EXECUTE")) {
      return Space.ROUTINE;
    } else if (!followsPath) {
      return null;
    }
    boolean isRelation = path.exists(Space.RELATION, stored);
    if (words.isSymbol(at + 1, '(')) {
      return !isRelation && path.exists(Space.ROUTINE, stored) ? Space.ROUTINE : null;
    }
    // A CTE of the same name would hide the table.
    boolean hasCte = IntStream.range(0, at).anyMatch(i -> words.are(i, "WITH"));
    return isRelation && !hasCte ? Space.RELATION : null;
  }
}
