package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The views about granted rights. They join the objects with {@code lockstep.grants}. */
final class PrivilegeViews {
  /**
   * A right that can be granted.
   *
   * @param stored the object's stored name
   * @param specific a routine's specific name, or an empty text
   * @param keys the values of {@code lockstep.grants.object} that give the right
   */
  private record Right(String stored, String privilege, String specific, List<String> keys) {
    String json(Naming naming) {
      QualifiedName name = QualifiedName.ofStored(stored);
      return Stream.concat(
              Stream.of(naming.schema(name.schema()), name.name(), privilege, specific),
              keys.stream())
          .map(Json::quoted)
          .collect(Collectors.joining(",", "[", "]"));
    }
  }

  private static final String GRANTED =
      """
      (SELECT r.value AS value, g.grantee AS holder FROM json_each(%s) AS r \
      JOIN lockstep.grants AS g ON g.object IN (json_extract(r.value, '$[4]'), \
      json_extract(r.value, '$[5]')) AND instr(g.privileges, json_extract(r.value, '$[2]')) > 0 \
      UNION SELECT value, 'public' FROM json_each(%s))\
      """;

  private PrivilegeViews() {}

  static View<?> tables(DescribedSchema schema) {
    List<Right> rights = new ArrayList<>();
    for (DescribedTable table : schema.tables()) {
      String key = SqlNames.lower(table.name());
      List<String> keys = List.of(QualifiedName.inGrants(key), allTablesAround(key));
      Stream.of("SELECT", "INSERT", "UPDATE", "DELETE")
          .forEach(privilege -> rights.add(new Right(table.name(), privilege, "", keys)));
    }
    return granted(rights, List.of(), "table", schema);
  }

  /** Returns the object in {@code lockstep.grants} that covers a table's whole schema. */
  static String allTablesAround(String stored) {
    QualifiedName name = QualifiedName.ofStored(stored);
    return name.isInPublic() ? "ALL TABLES" : "ALL TABLES IN SCHEMA " + name.schema();
  }

  static View<?> routines(DescribedSchema schema) throws SQLException {
    List<Right> rights = new ArrayList<>();
    List<Right> ofPublic = new ArrayList<>();
    for (Routine routine : schema.catalog().routines().all()) {
      String stored = SqlNames.lower(schema.catalog().routines().specificName(routine));
      String key = "ROUTINE " + QualifiedName.inMessage(stored);
      String specific = QualifiedName.localPart(new RoutineViews(schema).specificName(routine));
      Right right = new Right(routine.name(), "EXECUTE", specific, List.of(key));
      rights.add(right);
      if (schema.catalog().routines().objectOf(routine).isEnabled()) {
        ofPublic.add(right);
      }
    }
    return granted(rights, ofPublic, "routine", schema)
        .database("specific_catalog", right -> right)
        .computed("specific_schema", "TEXT", right -> "json_extract(value, '$[0]')")
        .computed("specific_name", "TEXT", right -> "json_extract(value, '$[3]')");
  }

  private static String literal(List<Right> rights, DescribedSchema schema) {
    return Words.string(
        rights.stream()
            .map(right -> right.json(schema.naming()))
            .collect(Collectors.joining(",", "[", "]")));
  }

  /** Lists the holders of the rights. The definitions, and not the grants, give some to PUBLIC. */
  private static View<String> granted(
      List<Right> rights, List<Right> ofPublic, String prefix, DescribedSchema schema) {
    return View.over(GRANTED.formatted(literal(rights, schema), literal(ofPublic, schema)))
        .always(Oid.OWNER.name(), "grantor")
        .computed("grantee", "TEXT", right -> "iif(holder = 'public', 'PUBLIC', holder)")
        .database(prefix + "_catalog", right -> right)
        .computed(prefix + "_schema", "TEXT", right -> "json_extract(value, '$[0]')")
        .computed(prefix + "_name", "TEXT", right -> "json_extract(value, '$[1]')")
        .computed("privilege_type", "TEXT", right -> "json_extract(value, '$[2]')")
        .always("NO", "is_grantable");
  }
}
