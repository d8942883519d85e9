package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.access.AclObject;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The views about granted rights. The objects are constants, and their rights are not. */
final class PrivilegeViews {

  /** Something that has a USAGE privilege, with its stored name. */
  private record Usable(String name, String type, AclObject rights) {}

  private final DescribedSchema schema;

  /** The views whose names begin with {@code role_} leave out what others have given to PUBLIC. */
  private final boolean withPublic;

  PrivilegeViews(DescribedSchema schema, boolean withPublic) {
    this.schema = schema;
    this.withPublic = withPublic;
  }

  private static String field(int index) {
    return "json_extract(" + View.PART + ", '$[" + index + "]')";
  }

  /** Returns a view with a row for each right that the current user may see. */
  private <T> View<T> granted(List<T> objects, Function<T, AclObject> rights, int privileges) {
    String names = "'" + Privilege.describe(privileges).replace(", ", "', '") + "'";
    return new View<>(objects)
        .about(rights)
        .withRowFor(
            "%s(%s, %s, %s)"
                .formatted(
                    AccessFunctions.GRANTED,
                    PrivilegeFunctions.SELF,
                    View.OBJECT,
                    withPublic ? 1 : 0),
            field(2) + " IN (" + names + ")")
        .derived("grantor", "TEXT", field(0))
        .derived("grantee", "TEXT", field(1));
  }

  private static <T> View<T> withPrivilege(View<T> view) {
    return view.derived("privilege_type", "TEXT", field(2))
        .derived("is_grantable", "TEXT", field(3));
  }

  View<?> tables() {
    List<DescribedTable> tables =
        schema.tables().stream().filter(table -> !table.isMaterialized()).toList();
    return withPrivilege(
            granted(tables, AclObjects::of, Securable.Kind.TABLE.privileges())
                .name("table", DescribedTable::name))
        .derived("with_hierarchy", "TEXT", "iif(" + field(2) + " = 'SELECT', 'YES', 'NO')");
  }

  View<?> columns() throws SQLException {
    List<DescribedColumn> columns =
        schema.columns().stream().filter(column -> !column.table().isMaterialized()).toList();
    return withPrivilege(
        granted(columns, column -> AclObjects.of(column.table()), PrivilegeFunctions.ON_COLUMNS)
            .name("table", column -> column.table().name())
            .text("column_name", DescribedColumn::name));
  }

  View<?> routines() throws SQLException {
    Routines all = schema.catalog().routines();
    return withPrivilege(
        granted(all.all(), routine -> AclObjects.of(routine, all), Privilege.EXECUTE.bit())
            .name("specific", new RoutineViews(schema)::specificName)
            .name("routine", Routine::name));
  }

  View<?> usage() throws SQLException {
    List<Usable> all = new ArrayList<>();
    for (Domain each : schema.catalog().types().domains()) {
      all.add(new Usable(each.name(), "DOMAIN", AclObjects.ofType(each.name())));
    }
    for (Sequence each : schema.catalog().sequences().all()) {
      all.add(new Usable(SqlNames.lower(each.name()), "SEQUENCE", AclObjects.of(each)));
    }
    return withPrivilege(
        granted(all, Usable::rights, Privilege.USAGE.bit())
            .name("object", Usable::name)
            .text("object_type", Usable::type));
  }

  /** Defines {@code pg_default_acl}. */
  static View<?> defaults(DescribedSchema schema) {
    Lookup numbers = new Lookup().add("", 0);
    for (Oid each : schema.naming().namespaces()) {
      AclObject object = AclObjects.ofSchema(each, schema);
      if (each.equals(schema.naming().namespace(Securable.nameOf(object.id())))) {
        numbers.add(Securable.nameOf(object.id()), each.number());
      }
    }
    return View.over("json_each(" + AccessFunctions.FOR_NEW + "())")
        .computed("oid", "BIGINT", row -> RoleViews.field(0))
        .computed("defaclrole", "BIGINT", row -> RoleViews.field(1))
        .computed("defaclnamespace", "BIGINT", row -> numbers.sql(RoleViews.field(2)))
        .computed("defaclobjtype", "TEXT", row -> RoleViews.field(3))
        .computed("defaclacl", "TEXT[]", row -> "CAST(" + RoleViews.field(4) + " AS TEXT)");
  }
}
