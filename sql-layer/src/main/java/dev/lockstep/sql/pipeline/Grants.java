package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.pipeline.AccessSql.Share;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.AccessChange.Trait;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.access.Securable.Kind;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.RightsCommand;
import dev.lockstep.sql.syntax.RightsCommand.Subject;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Translates one GRANT or REVOKE on objects, or one ALTER DEFAULT PRIVILEGES. */
final class Grants {

  private final Catalog catalog;
  private final Securables securables;
  private final List<Share> shares = new ArrayList<>();
  private final List<RequiredRights> required = new ArrayList<>();
  private final Set<Trait> traits = EnumSet.noneOf(Trait.class);

  Grants(Catalog catalog, Securables securables) {
    this.catalog = catalog;
    this.securables = securables;
  }

  AnalyzedStatement of(RightsCommand.OnObjects command) throws StatementException, SQLException {
    List<String> names = new ArrayList<>();
    int all = 0;
    for (ObjectName name : command.names()) {
      names.add(QualifiedName.inMessage(SqlNames.lower(name.name())));
      if (command.grants()
          && !command.privileges().contains(Privilege.CREATE.name())
          && securables.isOutside(command.subject(), name.name())) {
        securables.warnings.add(
            "nothing is granted: this database keeps no rights on " + name.name());
        continue;
      }
      if (!command.grants() && isOnlyLost(command.subject(), name.name())) {
        required.add(RequiredRights.CREATE);
        shares.add(Share.of(AccessRow.LOST, SqlNames.lower(name.name()), -1));
        continue;
      }
      Securable object = securables.named(command.subject(), name);
      if (object == null) {
        onCounter(name.name(), command.grants());
        continue;
      }
      int rights = mask(command.privileges(), object.kind(), command.grants());
      all |= rights;
      required.add(Securables.toManage(object));
      // A REVOKE also takes what ALL TABLES has given on a feed.
      shares.add(
          Share.on(object.id(), rights | object.kind().shareOf(command.grants() ? 0 : rights)));
      if (!command.grants()) {
        shares.add(Share.of(AccessRow.LOST, object.id(), rights));
      }
    }
    boolean isOnContainer =
        command.subject() == Subject.SCHEMA || command.subject() == Subject.DATABASE;
    if (command.grants()
        && isOnContainer
        && Privilege.CREATE.in(all)
        && !catalog.convertsValues()) {
      throw Refusal.unsupported(
          "in SQLite's mode only GRANT CREATE TO … allows definitions, and it opens every table");
    } else if (!command.grants() || (isOnContainer && Privilege.CREATE.in(all))) {
      traits.add(Trait.NEEDS_OWNERS);
    } else if (isOnContainer) {
      traits.add(Trait.IDLE_WITHOUT_USERS);
    }
    String subject = command.subject() == Subject.TABLE ? "" : command.subject() + " ";
    return statement(command.grants(), all, subject + String.join(", ", names), command.grantees());
  }

  /** Whether no table has a name, but the upgrade has ended a right on it. REVOKE forgets that. */
  private boolean isOnlyLost(Subject subject, String name) throws SQLException {
    return subject == Subject.TABLE
        && catalog.schema().relation(name) == null
        && AccessRow.readAll(catalog.connection()).stream()
            .anyMatch(
                row -> row.kind().equals(AccessRow.LOST) && SqlNames.same(row.object(), name));
  }

  /** A serial key needs only INSERT, so a grant on its counter changes nothing. */
  private void onCounter(String name, boolean grants) throws StatementException, SQLException {
    Sequence counter = catalog.sequences().find(name);
    if (counter == null) {
      throw Refusal.of(SqlState.WRONG_OBJECT_TYPE, name + " is an index, and has no rights");
    } else if (!grants) {
      throw Refusal.unsupported(
          "whoever may insert into %s may use its counter %s; revoke INSERT"
              .formatted(counter.table(), counter.name()));
    }
    required.add(RequiredRights.toUse(counter.table(), Privilege.OWNER.bit()));
  }

  AnalyzedStatement of(RightsCommand.OnAll command) throws StatementException, SQLException {
    Kind kind = kindOf(command.subject());
    int rights = mask(command.privileges(), kind, command.grants());
    List<String> schemas = schemas(command.schemas());
    if (kind == Kind.TABLE && schemas.isEmpty()) {
      boolean isAllRows = command.grants() && command.privileges().isEmpty();
      rights = isAllRows ? Privilege.ON_ROWS : rights;
      onPresentAndFuture(command.grants(), rights);
    } else {
      for (String schema : schemas.isEmpty() ? List.of(QualifiedName.PUBLIC) : schemas) {
        onPresent(schema, kind, rights, command.grants());
      }
    }
    String clause = schemas.isEmpty() ? "" : " IN SCHEMA " + String.join(", ", schemas);
    if (!command.grants()) {
      traits.add(Trait.NEEDS_OWNERS);
    }
    return statement(command.grants(), rights, "ALL " + kind + "S" + clause, command.grantees());
  }

  private void onPresent(String schema, Kind kind, int rights, boolean grants) throws SQLException {
    required.add(RequiredRights.onSchema(schema, Privilege.USAGE));
    for (Securable object : securables.relationsIn(schema)) {
      if ((object.kind() == Kind.SEQUENCE) == (kind == Kind.SEQUENCE)) {
        required.add(Securables.toManage(object));
        shares.add(Share.on(object.id(), object.kind().shareOf(rights) | (grants ? 0 : rights)));
      }
    }
    if (!grants) {
      // Otherwise the next table would be open again.
      shares.add(onFuture(schema, kind == Kind.TABLE ? rights : rights & Privilege.USAGE.bit()));
    }
  }

  /** Lockstep's own form: GRANT covers {@code public}, and REVOKE every schema. */
  private void onPresentAndFuture(boolean grants, int rights) throws SQLException {
    required.add(RequiredRights.CREATE);
    for (String schema : grants ? List.of(QualifiedName.PUBLIC) : catalog.schema().schemas()) {
      shares.add(onFuture(SqlNames.lower(schema), rights));
      for (Securable object : securables.relationsIn(schema)) {
        int share = AccessRow.shareOfAll(object.kind(), rights) | (grants ? 0 : rights);
        if (share != 0) {
          shares.add(Share.on(object.id(), share));
        }
      }
    }
    if (!grants) {
      for (String table : List.of("sqlite_sequence", "sqlite_stat1", "sqlite_stat4")) {
        shares.add(Share.on(table, rights));
        shares.add(Share.of(AccessRow.LOST, table, rights));
      }
    }
  }

  private static Share onFuture(String schema, int rights) {
    return schema.equals(QualifiedName.PUBLIC)
        ? Share.of(AccessRow.ON_ALL, "", rights)
        : Share.of(AccessRow.ON_ALL_IN_SCHEMA, schema, rights);
  }

  AnalyzedStatement of(RightsCommand.OnNew command) throws StatementException, SQLException {
    Kind kind = kindOf(command.subject());
    boolean grants = command.grants();
    int rights = mask(command.privileges(), kind, grants);
    List<String> schemas = schemas(command.schemas());
    if (kind == Kind.SCHEMA && !schemas.isEmpty()) {
      throw Refusal.of(SqlState.INVALID_GRANT_OPERATION, "ON SCHEMAS cannot have IN SCHEMA");
    } else if (kind == Kind.ROUTINE
        && !grants
        && schemas.isEmpty()
        && command.grantees().contains(AccessTable.EVERYBODY)) {
      throw Refusal.unsupported(
          "PUBLIC may call each new routine that is no SECURITY DEFINER; REVOKE that after CREATE");
    }
    List<String> creators = securables.roles(command.creators());
    if (creators.isEmpty() && catalog.options().isLimited()) {
      // A limited user must not open what others create.
      creators = securables.roles(List.of(RightsCommand.CURRENT_USER));
    }
    for (String rowKind :
        kind == Kind.TYPE ? List.<String>of() : rowKinds(kind, creators, grants)) {
      for (String schema : schemas.isEmpty() ? List.of("") : schemas) {
        shares.add(new Share(rowKind, Words.string(schema), rights));
      }
    }
    if (!grants && kind == Kind.TABLE && creators.isEmpty()) {
      schemas.forEach(schema -> shares.add(onFuture(schema, rights)));
    }
    if (creators.isEmpty()) {
      required.add(RequiredRights.CREATE);
    }
    creators.forEach(role -> required.add(RequiredRights.of(new Need.Membership(role))));
    if (!creators.isEmpty() || !catalog.convertsValues() || kind.compareTo(Kind.SEQUENCE) > 0) {
      traits.add(Trait.NEEDS_OWNERS);
    }
    String clause =
        (schemas.isEmpty() ? "" : " IN SCHEMA " + String.join(", ", schemas))
            + (creators.isEmpty() ? "" : " FOR ROLE " + String.join(", ", creators));
    return statement(grants, rights, "NEW " + kind + "S" + clause, command.grantees());
  }

  /** Returns SQL for the kinds of the rows that hold default privileges. */
  private List<String> rowKinds(Kind objects, List<String> creators, boolean grants) {
    String forAll = AccessRow.defaultsKind(objects);
    String forRole = Words.string(forAll + AccessRow.FOR_ROLE) + " || ";
    if (!creators.isEmpty()) {
      return creators.stream().map(role -> forRole + AccessSql.existing(role)).toList();
    }
    String own = forRole + Words.string(securables.role(RightsCommand.CURRENT_USER));
    return grants ? List.of(Words.string(forAll)) : List.of(Words.string(forAll), own);
  }

  private List<String> schemas(List<String> names) throws StatementException, SQLException {
    List<String> schemas = new ArrayList<>();
    for (String name : names) {
      schemas.add(securables.schema(name));
    }
    return schemas;
  }

  private static Kind kindOf(Subject subject) {
    return Kind.valueOf(subject.name());
  }

  /** Returns the bits of some privileges, or of all that an object has. */
  private static int mask(List<String> privileges, Kind kind, boolean grants)
      throws StatementException {
    if (kind == Kind.TYPE && !grants) {
      throw Refusal.unsupported("whoever may use a schema may use its types; revoke that USAGE");
    }
    int valid =
        switch (kind) {
          case TYPE -> Privilege.USAGE.bit();
          case FEED -> Kind.TABLE.privileges();
          default -> kind.privileges();
        };
    int rights = privileges.isEmpty() ? valid : 0;
    for (String name : privileges) {
      if (!Privilege.valueOf(name).in(valid)) {
        throw Refusal.of(
            SqlState.INVALID_GRANT_OPERATION,
            name + " is no privilege on a " + SqlNames.lower(kind.name()));
      }
      rights |= Privilege.valueOf(name).bit();
    }
    return rights & kind.privileges();
  }

  private AnalyzedStatement statement(
      boolean grants, int rights, String objects, List<String> written) {
    List<String> grantees = securables.roles(written);
    String what = (rights == 0 ? "USAGE" : Privilege.describe(rights)) + " ON " + objects;
    return AnalyzedStatement.changingAccess(
        AccessSql.change(grants, grantees, shares),
        AccessChange.ofRights(
            AccessSql.summary(grants, what, grantees), RequiredRights.all(required), traits));
  }
}
