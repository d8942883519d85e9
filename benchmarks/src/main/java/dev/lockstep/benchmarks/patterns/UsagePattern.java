package dev.lockstep.benchmarks.patterns;

import java.sql.SQLException;
import java.util.List;

/**
 * Something that applications do at READ COMMITTED without a retry loop.
 *
 * @param schema the statements that create and fill the tables
 * @param invariant an SQL condition that must hold at the end. In it, a colon and the name of a
 *     role stand for the number of that role's successful attempts.
 */
public record UsagePattern(String name, String schema, List<Role> roles, String invariant) {
  UsagePattern(String name, String schema, String invariant, Role... roles) {
    this(name, schema, List.of(roles), invariant);
  }

  /** The statements of one attempt, without the commit. */
  interface Work {
    void run(Client client) throws SQLException, InterruptedException;
  }

  /**
   * Clients that do the same work.
   *
   * @param isJob whether the work is done only once. The other roles then go on until it is done.
   */
  record Role(String name, int clients, boolean autoCommit, boolean isJob, Work work) {
    static Role transactions(String name, int clients, Work work) {
      return new Role(name, clients, false, false, work);
    }

    static Role autocommit(String name, int clients, Work work) {
      return new Role(name, clients, true, false, work);
    }

    /** Returns the role {@code job}, which is one transaction. */
    static Role job(Work work) {
      return new Role("job", 1, false, true, work);
    }

    /** Returns the role {@code job}, which is one statement in autocommit mode. */
    static Role job(String sql) {
      return new Role("job", 1, true, true, client -> client.update(sql));
    }
  }
}
