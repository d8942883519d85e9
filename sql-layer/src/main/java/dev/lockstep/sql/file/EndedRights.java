package dev.lockstep.sql.file;

import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds what roles could do before objects had owners, and no longer can. Below format 7 it finds
 * what the upgrade will end.
 */
public final class EndedRights {
  /** What a role cannot do, and the statements that give the right back or end the note. */
  public record Note(String cause, String advice) {}

  private static final String IF_NEEDED = "if that is needed: %s; to end this note: %s";

  private final Connection connection;
  private final AccessList access;
  private final Map<String, Securable> objects;
  private final List<Note> notes = new ArrayList<>();

  private EndedRights(Connection connection) throws SQLException {
    this.connection = connection;
    this.access = AccessList.read(connection);
    this.objects = Securable.allIn(connection);
  }

  public static List<Note> in(Connection connection) throws SQLException {
    EndedRights ended = new EndedRights(connection);
    for (AccessRow row : ended.access.rows()) {
      if (row.kind().equals(AccessRow.LOST)) {
        ended.noteLost(row);
      } else if (row.kind().equals(AccessRow.ON_OBJECT) && Privilege.FOLLOW.in(row.rights())) {
        ended.noteClosedFeed(row);
      }
    }
    return ended.notes.stream().distinct().toList();
  }

  private void noteLost(AccessRow row) {
    Rights rights = rightsOf(row);
    int lacking = rights == null ? 0 : rights.lacking(row.object(), row.rights());
    if (lacking == 0) {
      return;
    }
    String privileges = Privilege.describe(lacking);
    String name = Securable.inGrants(row.object());
    String cause = "the upgrade ends %s on %s for %s".formatted(privileges, name, row.grantee());
    String revoke = revoke(row, privileges);
    notes.add(
        objects.containsKey(row.object())
            ? new Note(cause, IF_NEEDED.formatted(grant(row, privileges), revoke))
            : new Note(
                cause + ", because there was no such object",
                "grant it again when the object exists; to end this note: " + revoke(row, "ALL")));
  }

  private void noteClosedFeed(AccessRow row) throws SQLException {
    Rights rights = rightsOf(row);
    Feed feed = Feeds.find(connection, row.object());
    if (rights == null || feed == null) {
      return;
    }
    List<String> tables = Feeds.tablesOf(connection, feed).stream().map(SqlNames::lower).toList();
    if (new Need.ToFollow(row.object(), tables).denial(rights, access) != null) {
      notes.add(
          new Note(
              "ALL TABLES does not open the feed %s to %s, who may not read all of its tables"
                  .formatted(Securable.inGrants(row.object()), row.grantee()),
              IF_NEEDED.formatted(grant(row, "SELECT"), revoke(row, "SELECT"))));
    }
  }

  private Rights rightsOf(AccessRow row) {
    return isForEverybody(row) ? access.rightsOfEverybody() : access.rightsOf(row.grantee());
  }

  private static boolean isForEverybody(AccessRow row) {
    return row.grantee().equals(AccessTable.EVERYBODY);
  }

  private static String grant(AccessRow row, String privileges) {
    return "GRANT %s ON %s TO %s".formatted(privileges, objectOf(row), granteeOf(row));
  }

  private static String revoke(AccessRow row, String privileges) {
    return "REVOKE %s ON %s FROM %s".formatted(privileges, objectOf(row), granteeOf(row));
  }

  private static String objectOf(AccessRow row) {
    QualifiedName name = QualifiedName.ofStored(row.object());
    return name.isInPublic() ? SqlNames.quoted(name.name()) : name.quoted();
  }

  private static String granteeOf(AccessRow row) {
    return isForEverybody(row) ? "PUBLIC" : SqlNames.quoted(row.grantee());
  }
}
