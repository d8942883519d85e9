package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.syntax.routine.Routine;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists the objects of one kind by all the {@linkplain Naming#key keys} that name them. */
record ObjectKeys(DescribedSchema schema) {
  Map<String, Oid> ofRelations() throws SQLException {
    Map<String, Oid> all = new LinkedHashMap<>();
    for (ClassViews.Relation relation : ClassViews.relations(schema)) {
      schema
          .naming()
          .keysOf(Space.RELATION, relation.name())
          .forEach(key -> all.putIfAbsent(key, relation.oid()));
    }
    CatalogViews.oids().forEach(view -> addBuiltIn(all, view.name(), view));
    return all;
  }

  private static void addBuiltIn(Map<String, Oid> all, String name, Oid oid) {
    all.putIfAbsent(name, oid);
    all.putIfAbsent(CatalogViews.NAME + "." + name, oid);
  }

  Map<String, Oid> ofTypes() throws SQLException {
    List<TypeList.Type> types = new ArrayList<>(schema.types().all());
    BuiltInType.all().forEach(type -> TypeList.Type.of(type).withArray().forEach(types::add));
    Map<String, Oid> all = new LinkedHashMap<>();
    for (TypeList.Type type : types) {
      String brackets = type.element() == null ? "" : "[]";
      if (type.isBuiltIn()) {
        addBuiltIn(all, type.localName(), type.oid());
        addBuiltIn(all, type.name() + brackets, type.oid());
        all.putIfAbsent(type.oid().name(), type.oid());
      } else {
        schema
            .naming()
            .keysOf(Space.TYPE, type.name())
            .forEach(key -> all.putIfAbsent(key + brackets, type.oid()));
        if (schema.naming().isVisible(Space.TYPE, type.name())) {
          all.putIfAbsent(Naming.key(type.localName()), type.oid());
        }
      }
    }
    List.of("int", "decimal").forEach(name -> all.putIfAbsent(name, all.get(typeKey(name))));
    return all;
  }

  /** Returns the key for a synonym or a name with sizes, such as {@code varchar(5)}. */
  static String typeKey(String key) {
    String name = key.replaceFirst("\\s*\\([\\d\\s,]*\\)", "").strip();
    String brackets = name.endsWith("[]") ? "[]" : "";
    return switch (name.substring(0, name.length() - brackets.length())) {
      case "int" -> "int4" + brackets;
      case "decimal" -> "numeric" + brackets;
      case "float" -> "float8" + brackets;
      case "char" -> "bpchar" + brackets;
      default -> name;
    };
  }

  Map<String, Oid> ofSchemas() {
    Map<String, Oid> all = new LinkedHashMap<>();
    schema.naming().namespaces().forEach(each -> all.putIfAbsent(Naming.key(each.name()), each));
    return all;
  }

  /**
   * The OIDs have the names that a {@code regproc} or a {@code regprocedure} shows. Without its
   * types, an overloaded name finds no routine.
   */
  Map<String, Oid> ofRoutines(boolean withTypes) throws SQLException {
    DescribedRoutines described = schema.routines();
    Map<String, Oid> all = new LinkedHashMap<>();
    for (Routine routine : schema.catalog().routines().all()) {
      boolean isOverloaded = schema.catalog().routines().isOverloaded(routine.name());
      String types = "(" + Naming.key(described.inputTypes(routine, ",")) + ")";
      String name =
          isOverloaded
              ? schema.naming().qualified(routine.name())
              : schema.naming().spelled(Space.ROUTINE, routine.name());
      Oid oid =
          new Oid(
              described.oidOf(routine).number(), withTypes ? described.signature(routine) : name);
      for (String key : schema.naming().keysOf(Space.ROUTINE, routine.name())) {
        all.put(withTypes || isOverloaded ? key + types : key, oid);
      }
    }
    return all;
  }

  /** Returns the key for a routine's name and types, in whatever spelling these have. */
  String signatureKey(String key) throws SQLException {
    int open = key.indexOf('(');
    if (open < 0 || !key.endsWith(")")) {
      return key;
    }
    Map<String, Oid> types = ofTypes();
    List<String> names = new ArrayList<>();
    for (String written : key.substring(open + 1, key.length() - 1).split(",", -1)) {
      Oid type = types.get(typeKey(written));
      names.add(type == null ? written.strip() : Naming.key(type.name()));
    }
    return key.substring(0, open).strip() + "(" + String.join(",", names) + ")";
  }
}
