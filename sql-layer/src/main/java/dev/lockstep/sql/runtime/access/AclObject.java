package dev.lockstep.sql.runtime.access;

import static dev.lockstep.sql.runtime.access.Privilege.CONNECT;
import static dev.lockstep.sql.runtime.access.Privilege.EXECUTE;
import static dev.lockstep.sql.runtime.access.Privilege.INSERT;
import static dev.lockstep.sql.runtime.access.Privilege.OWNER;
import static dev.lockstep.sql.runtime.access.Privilege.SELECT;
import static dev.lockstep.sql.runtime.access.Privilege.TEMPORARY;
import static dev.lockstep.sql.runtime.access.Privilege.UPDATE;
import static dev.lockstep.sql.runtime.access.Privilege.USAGE;
import static dev.lockstep.sql.runtime.access.Privilege.maskOf;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An object of the catalog, with all that its definition says about its rights. A translation holds
 * it as a {@link #key}, so keys are part of the log format.
 *
 * @param id that of the {@link Securable} whose rights count. It is empty for a built-in object
 */
public record AclObject(Kind kind, String id) {

  /** The kinds of object. Each has a letter, its privileges, and those that everybody holds. */
  public enum Kind {
    TABLE('r', Securable.Kind.TABLE.privileges(), 0),
    BUILT_IN_VIEW('v', Securable.Kind.TABLE.privileges(), SELECT.bit()),
    /** It has the id of its table, and only an owner. */
    INDEX('i', 0, 0),
    SEQUENCE('s', Securable.Kind.SEQUENCE.privileges(), 0),
    /** The sequence of a serial key. It has the id of its table, on which INSERT means USAGE. */
    COUNTER('c', Securable.Kind.SEQUENCE.privileges(), 0),
    ROUTINE('p', EXECUTE.bit(), 0),
    PUBLIC_ROUTINE('f', EXECUTE.bit(), EXECUTE.bit()),
    TYPE('T', USAGE.bit(), USAGE.bit()),
    SCHEMA('n', Securable.Kind.SCHEMA.privileges(), 0),
    BUILT_IN_SCHEMA('b', Securable.Kind.SCHEMA.privileges(), USAGE.bit()),
    DATABASE('d', Securable.Kind.DATABASE.privileges(), 0);

    private final char letter;
    private final int privileges;
    private final int ofEverybody;

    Kind(char letter, int privileges, int ofEverybody) {
      this.letter = letter;
      this.privileges = privileges;
      this.ofEverybody = ofEverybody;
    }

    /** Takes the letters of PostgreSQL's {@code acldefault} too. */
    public static Kind of(String key) throws InvalidValueException {
      for (Kind kind : values()) {
        if (key.indexOf(kind.letter) == 0) {
          return kind;
        }
      }
      throw new InvalidValueException(
          SqlState.INVALID_PARAMETER_VALUE.code(), "unrecognized kind of object");
    }

    /** Returns the list for which PostgreSQL's catalog shows NULL. */
    public List<AclItem> defaultAcl(String owner) {
      int open =
          switch (this) {
            case ROUTINE, PUBLIC_ROUTINE, TYPE -> privileges;
            case DATABASE -> maskOf(CONNECT, TEMPORARY);
            default -> 0;
          };
      return List.of(
              new AclItem(AccessTable.EVERYBODY, open, owner),
              new AclItem(owner, privileges, owner))
          .stream()
          .filter(item -> item.rights() != 0)
          .toList();
    }
  }

  public static AclObject of(String key) throws InvalidValueException {
    return new AclObject(Kind.of(key), key.substring(1));
  }

  public String key() {
    return kind.letter + id;
  }

  /** Whether a role has any of some privileges, which may include {@link Privilege#OWNER}. */
  public boolean allowsAny(Rights rights, int privileges) {
    int wanted =
        switch (kind) {
          case INDEX -> OWNER.bit();
          case COUNTER ->
              (privileges & maskOf(SELECT, UPDATE, OWNER))
                  | (USAGE.in(privileges) ? INSERT.bit() : 0);
          default -> privileges;
        };
    return (privileges & kind.ofEverybody) != 0 || rights.lacking(id, wanted) != wanted;
  }

  /**
   * Returns the access control list.
   *
   * @param grants the rows about this object's id
   */
  List<AclItem> acl(String owner, List<AccessRow> grants) {
    List<AclItem> first = kind.defaultAcl(owner);
    Map<String, Integer> held = new LinkedHashMap<>();
    first.forEach(item -> held.put(item.grantee(), 0));
    if (grants.isEmpty() || kind == Kind.TYPE) {
      // A database without users records nothing.
      held.put(owner, kind.privileges);
      held.put(AccessTable.EVERYBODY, unrecordedRightsOfEverybody());
    }
    grants.forEach(row -> held.merge(row.grantee(), shown(row.rights()), (a, b) -> a | b));
    held.merge(AccessTable.EVERYBODY, kind.ofEverybody, (a, b) -> a | b);
    List<AclItem> items = new ArrayList<>();
    held.forEach((grantee, rights) -> items.add(new AclItem(grantee, rights, owner)));
    items.removeIf(item -> item.rights() == 0);
    return items;
  }

  private int unrecordedRightsOfEverybody() {
    return switch (id) {
      case Securable.DATABASE -> maskOf(CONNECT, TEMPORARY);
      case Securable.PUBLIC_SCHEMA -> USAGE.bit();
      default -> 0;
    };
  }

  private int shown(int stored) {
    return (kind == Kind.COUNTER && INSERT.in(stored) ? stored | USAGE.bit() : stored)
        & kind.privileges;
  }
}
