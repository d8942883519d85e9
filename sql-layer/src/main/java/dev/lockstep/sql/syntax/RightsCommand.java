package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/** A statement on owners, or on the rights on objects. No privileges stand for ALL. */
public sealed interface RightsCommand extends AccessCommand {

  /** Stands for CURRENT_USER or CURRENT_ROLE. No role can have this name. */
  String CURRENT_USER = " ";

  /** What a statement calls its objects. */
  enum Subject {
    /** Also a view or a feed. Where PostgreSQL allows it, also a sequence. */
    TABLE,
    SEQUENCE,
    ROUTINE,
    TYPE,
    SCHEMA,
    DATABASE
  }

  /** GRANT or REVOKE on named objects. */
  record OnObjects(
      boolean grants,
      List<String> privileges,
      Subject subject,
      List<ObjectName> names,
      List<String> grantees)
      implements RightsCommand {}

  /** GRANT or REVOKE on ALL TABLES or ALL SEQUENCES. There may be no schema. */
  record OnAll(
      boolean grants,
      List<String> privileges,
      Subject subject,
      List<String> schemas,
      List<String> grantees)
      implements RightsCommand {}

  /** ALTER DEFAULT PRIVILEGES. There may be no creator and no schema. */
  record OnNew(
      boolean grants,
      List<String> privileges,
      Subject subject,
      List<String> creators,
      List<String> schemas,
      List<String> grantees)
      implements RightsCommand {}

  /** ALTER … OWNER TO. */
  record SetOwner(Subject subject, boolean ifExists, ObjectName name, String role)
      implements RightsCommand {}

  /** REASSIGN OWNED. */
  record ReassignOwned(List<String> roles, String newOwner) implements RightsCommand {}

  /** DROP OWNED. */
  record DropOwned(List<String> roles) implements RightsCommand {}

  /** Whether a statement is a {@link SetOwner}, a {@link ReassignOwned} or a {@link DropOwned}. */
  static boolean isOnOwners(Words words) {
    if (words.isOneOf(0, "REASSIGN", "DROP") && words.are(1, "OWNED")) {
      return true;
    }
    int name = words.are(2, "IF", "EXISTS") ? 4 : 2;
    name += words.are(name, "ONLY") ? 1 : 0;
    int action = name + (words.isSymbol(name + 1, '.') ? 3 : 1);
    return words.are(0, "ALTER")
        && words.isOneOf(
            1, "TABLE", "VIEW", "INDEX", "FEED", "SEQUENCE", "TYPE", "DOMAIN", "SCHEMA", "DATABASE")
        && words.are(action, "OWNER", "TO")
        && words.size() == action + 3;
  }
}
