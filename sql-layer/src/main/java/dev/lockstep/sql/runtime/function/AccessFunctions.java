package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AclCatalog;
import dev.lockstep.sql.runtime.access.AclItem;
import dev.lockstep.sql.runtime.access.AclObject;
import dev.lockstep.sql.runtime.access.DefaultAcl;
import dev.lockstep.sql.runtime.access.Definers;
import dev.lockstep.sql.runtime.access.LastNumbers;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.stored.RoleList;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import org.sqlite.Function;

/**
 * The functions through which the catalog reads owners and rights. An <i>object</i> is the key of
 * an {@link AclObject}, a <i>role</i> a name or an OID, and the <i>client</i> the session's user. A
 * statement reads the rights once, on its own connection. Their results are part of the log format.
 */
public final class AccessFunctions {

  /** (object): the name of its owner. */
  public static final String OWNER = "lockstep_acl_owner";

  /** (object): the OID of its owner. */
  public static final String OWNER_OID = "lockstep_acl_owner_oid";

  /** (object): its access control list, or NULL if that is the default. */
  public static final String ACL = "lockstep_acl_of";

  /** (letter, role): the default list, as {@code acldefault} returns it. */
  public static final String DEFAULT = "lockstep_acl_default";

  /** (items): JSON with the OIDs of grantor and grantee, and the name, of each privilege. */
  public static final String EXPLODE = "lockstep_acl_explode";

  /** (list, valid privileges): the bits of the listed privileges. */
  public static final String PRIVILEGES = "lockstep_acl_privileges";

  /** (role, client, object, privileges): whether the role has any of them. */
  public static final String ALLOWS = "lockstep_acl_allows";

  /** (role, client, other role, list): as {@code pg_has_role}. */
  public static final String HAS_ROLE = "lockstep_acl_has_role";

  /**
   * (role, client, object, with PUBLIC): JSON with grantor, grantee, name and grant option of each
   * privilege that the role may see.
   */
  public static final String GRANTED = "lockstep_acl_granted";

  /** (): JSON with the OID, creator, schema, type and list of each default privilege. */
  public static final String FOR_NEW = "lockstep_acl_for_new";

  /** (object, start): the last number of a sequence, or NULL unless the session may see it. */
  public static final String LAST_VALUE = "lockstep_acl_last_value";

  /** (OID, id): the owner of a routine, or NULL for the built-in one. */
  public static final String DEFINER = "lockstep_acl_definer";

  /** The privileges that show the last number of a sequence. */
  public static final int TO_SEE_NUMBER = Privilege.maskOf(Privilege.SELECT, Privilege.USAGE);

  private interface Body {
    Object apply(AccessFunctions on, Object[] arguments) throws SQLException, InvalidValueException;
  }

  private record Entry(int argumentCount, Body body) {}

  private static final Map<String, Entry> ALL =
      Map.ofEntries(
          entry(OWNER, 1, (on, a) -> AclItem.nameOf(on.catalog().ownerOf(object(a[0])))),
          entry(OWNER_OID, 1, (on, a) -> AclItem.oidOf(on.catalog().ownerOf(object(a[0])))),
          entry(ACL, 1, (on, a) -> on.acl(object(a[0]))),
          entry(DEFAULT, 2, (on, a) -> on.defaultAcl(a[0].toString(), a[1])),
          entry(EXPLODE, 1, (_, a) -> exploded(a[0].toString())),
          entry(PRIVILEGES, 2, (_, a) -> (long) AclItem.privilegesIn(a[0].toString(), bits(a[1]))),
          entry(ALLOWS, 4, (on, a) -> truth(object(a[2]).allowsAny(on.rights(a), bits(a[3])))),
          entry(
              HAS_ROLE,
              4,
              (on, a) -> truth(on.catalog().hasRole(on.rights(a), a[2], a[3].toString(), a[1]))),
          entry(GRANTED, 4, (on, a) -> on.granted(on.rights(a), object(a[2]), bits(a[3]) != 0)),
          entry(FOR_NEW, 0, (on, _) -> on.defaultAcls()),
          entry(DEFINER, 2, (on, a) -> on.definer(number(a[0]), a[1].toString())),
          entry(LAST_VALUE, 2, (on, a) -> on.lastValue(object(a[0]), number(a[1]))));

  public static final Set<String> NAMES = ALL.keySet();

  private final Connection connection;
  private final StatementContext context;

  private AccessFunctions(Connection connection, StatementContext context) {
    this.connection = connection;
    this.context = context;
  }

  private static Map.Entry<String, Entry> entry(String name, int argumentCount, Body body) {
    return Map.entry(name, new Entry(argumentCount, body));
  }

  public static void register(Connection connection, StatementContext context) throws SQLException {
    AccessFunctions on = new AccessFunctions(connection, context);
    for (Map.Entry<String, Entry> each : ALL.entrySet()) {
      Function function =
          new ReadingFunction(context) {
            @Override
            Object read(Object[] arguments) throws SQLException, InvalidValueException {
              return each.getValue().body().apply(on, arguments);
            }
          };
      Function.create(connection, each.getKey(), function, each.getValue().argumentCount(), 0);
    }
  }

  private AclCatalog catalog() throws SQLException {
    return context.readOnce(
        AclCatalog.class,
        () ->
            new AclCatalog(
                RoleList.hasTable(connection)
                    ? AccessList.read(connection)
                    : new AccessList(List.of())));
  }

  /** Takes arguments that begin with a role and the client. */
  private Rights rights(Object[] arguments) throws SQLException, InvalidValueException {
    return catalog().rightsOf(arguments[0], arguments[1]);
  }

  private String definer(long oid, String id) throws SQLException {
    return context
        .readOnce(Definers.class, Definers::new)
        .ownerOf(oid, id, connection)
        .orElse(null);
  }

  private String acl(AclObject object) throws SQLException {
    List<AclItem> items = catalog().aclOf(object);
    return items.equals(object.kind().defaultAcl(catalog().ownerOf(object)))
        ? null
        : AclItem.arrayOf(items);
  }

  private String defaultAcl(String letter, Object role) throws SQLException, InvalidValueException {
    String owner = Objects.requireNonNullElse(catalog().find(role), role.toString());
    // To PostgreSQL, 'c' means a column, which has no rights of its own.
    return AclItem.arrayOf(
        letter.equals("c") ? List.of() : AclObject.Kind.of(letter).defaultAcl(owner));
  }

  private static String exploded(String items) throws InvalidValueException {
    StringJoiner rows = new StringJoiner(",", "[", "]");
    for (AclItem item : AclItem.parse(items)) {
      String roles = AclItem.oidOf(item.grantor()) + "," + AclItem.oidOf(item.grantee());
      item.privileges().forEach(each -> rows.add("[" + roles + ",\"" + each + "\"]"));
    }
    return rows.toString();
  }

  private String granted(Rights viewer, AclObject object, boolean withPublic) throws SQLException {
    StringJoiner rows = new StringJoiner(",", "[", "]");
    for (AclItem item : catalog().aclSeenBy(viewer, object, withPublic)) {
      String grantee = item.grantee().equals(AccessTable.EVERYBODY) ? "PUBLIC" : item.grantee();
      String roles =
          Json.quoted(AclItem.nameOf(item.grantor())) + "," + Json.quoted(AclItem.nameOf(grantee));
      String option = catalog().isGrantable(item, object) ? "YES" : "NO";
      item.privileges()
          .forEach(each -> rows.add("[" + roles + ",\"" + each + "\",\"" + option + "\"]"));
    }
    return rows.toString();
  }

  private String defaultAcls() throws SQLException {
    StringJoiner rows = new StringJoiner(",", "[", "]");
    for (DefaultAcl each : catalog().defaultAcls()) {
      // No role can have this name, so no role has its number, except by chance.
      long oid = NameNumbers.ROLE.of(each.type() + each.schema() + '\0' + each.creator());
      rows.add(
          "["
              + String.join(
                  ",",
                  Long.toString(oid),
                  Long.toString(AclItem.oidOf(each.creator())),
                  Json.quoted(each.schema()),
                  Json.quoted(each.type()),
                  Json.quoted(AclItem.arrayOf(each.items())))
              + "]");
    }
    return rows.toString();
  }

  /** Anybody can call this with any object, so it trusts only the session's settings. */
  private Long lastValue(AclObject sequence, long start)
      throws SQLException, InvalidValueException {
    Map<String, String> settings = context.settings();
    String client = settings.get(SettingFunction.USER);
    String role = SettingFunction.currentUser(settings::get);
    return client != null && sequence.allowsAny(catalog().rightsOf(role, client), TO_SEE_NUMBER)
        ? LastNumbers.read(sequence, start, connection)
        : null;
  }

  private static AclObject object(Object key) throws InvalidValueException {
    return AclObject.of(key.toString());
  }

  private static long number(Object value) {
    return value instanceof Long number ? number : 0;
  }

  private static int bits(Object value) {
    return (int) number(value);
  }

  private static long truth(boolean value) {
    return value ? 1 : 0;
  }
}
