package dev.lockstep.server.state;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.access.Users;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Accesses the internal tables of cluster members and users. Confined to the thread that owns the
 * connection.
 */
public final class StoredCluster {
  private final SqliteWriter writer;

  StoredCluster(SqliteWriter writer) {
    this.writer = writer;
  }

  /** Reads the list of cluster members. */
  public MemberList readMembers() throws SQLException {
    List<ClusterMember> members = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement()) {
      try (ResultSet row =
          statement.executeQuery(
              "SELECT id, host, raft_port, client_port, role, incarnation"
                  + " FROM sqlite_lockstep_member ORDER BY place")) {
        while (row.next()) {
          members.add(
              new ClusterMember(
                  row.getString(1),
                  row.getString(2),
                  row.getInt(3),
                  row.getInt(4),
                  ClusterMember.Role.values()[row.getInt(5)],
                  row.getString(6)));
        }
      }
      try (ResultSet row =
          statement.executeQuery("SELECT cluster_id, members_index FROM sqlite_lockstep_state")) {
        if (!row.next()) {
          return null;
        }
        String clusterId = row.getString(1);
        return new MemberList(
            clusterId,
            row.getLong(2),
            members,
            StoredHistory.recorded(writer.connection(), clusterId));
      }
    }
  }

  /** Replaces the list of the members. */
  public void writeMembers(MemberList list) throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      statement.execute("DELETE FROM sqlite_lockstep_member");
    }
    try (PreparedStatement row =
        writer
            .connection()
            .prepareStatement("INSERT INTO sqlite_lockstep_member VALUES (?, ?, ?, ?, ?, ?, ?)")) {
      int place = 0;
      for (ClusterMember member : list.members()) {
        row.setInt(1, ++place);
        row.setString(2, member.id());
        row.setString(3, member.host());
        row.setInt(4, member.raftPort());
        row.setInt(5, member.clientPort());
        row.setInt(6, member.role().ordinal());
        row.setString(7, member.incarnation());
        row.execute();
      }
    }
    try (PreparedStatement state =
        writer
            .connection()
            .prepareStatement(
                "UPDATE sqlite_lockstep_state SET cluster_id = ?, members_index = ?")) {
      state.setString(1, list.clusterId());
      state.setLong(2, list.version());
      state.execute();
    }
  }

  /** All users and rights. */
  public Users readUsers() throws SQLException {
    AccessList access = AccessList.read(writer.connection());
    return access.rows().isEmpty() ? Users.NONE : new Users(access);
  }
}
