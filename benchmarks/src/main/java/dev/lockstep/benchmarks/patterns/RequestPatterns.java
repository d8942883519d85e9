package dev.lockstep.benchmarks.patterns;

import static dev.lockstep.benchmarks.patterns.UsagePattern.Role.autocommit;
import static dev.lockstep.benchmarks.patterns.UsagePattern.Role.transactions;

import dev.lockstep.benchmarks.patterns.UsagePattern.Role;
import dev.lockstep.benchmarks.patterns.UsagePattern.Work;
import java.sql.Savepoint;
import java.util.Collections;
import java.util.List;

/** Short transactions, as the requests and pollers of a server run them side by side. */
public final class RequestPatterns {
  private static final int CLIENTS = 8;

  /** The number of clients in a pattern's second role. */
  private static final int OTHERS = 2;

  /** Few rows, so that clients often meet. */
  private static final int OWNERS = 4;

  private static final int CHUNK_ROWS = 200;

  private static final String OWNER =
      """
      CREATE TABLE owner (id BIGINT PRIMARY KEY, n BIGINT NOT NULL);
      INSERT INTO owner SELECT i, 0 FROM generate_series(1, %d) i;
      """
          .formatted(OWNERS);
  private static final String EVENT =
      """
      CREATE TABLE event (id BIGSERIAL PRIMARY KEY, owner BIGINT, n BIGINT NOT NULL DEFAULT 0);
      CREATE INDEX ON event (owner);
      """;
  private static final String CHILD =
      """
      CREATE TABLE child (id BIGSERIAL PRIMARY KEY, parent BIGINT NOT NULL REFERENCES %s);
      CREATE INDEX ON child (parent);
      """;
  private static final String AUDIT_TRIGGER =
      """
      CREATE TABLE audit (id BIGSERIAL PRIMARY KEY, event BIGINT);
      CREATE OR REPLACE FUNCTION audit_event() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN INSERT INTO audit (event) VALUES (NEW.id); RETURN NEW; END $$;
      CREATE TRIGGER audited AFTER INSERT ON event FOR EACH ROW EXECUTE FUNCTION audit_event();
      """;

  /** Has no key, so that a row which is stored twice breaks the invariant and gives no error. */
  private static final String RECEIPT = "CREATE TABLE receipt (owner BIGINT, n BIGINT);";

  private static final String ADD_EVENT = "INSERT INTO event (owner) VALUES (?)";
  private static final String ADD_CHILD = "INSERT INTO child (parent) VALUES (?)";
  private static final String ADD_RECEIPT = "INSERT INTO receipt VALUES (?, ?)";
  private static final String INCREMENT = "UPDATE owner SET n = n + 1 WHERE id = ?";

  private static final String EVENTS = "(SELECT count(*) FROM event)";
  private static final String RECEIPTS = "(SELECT count(*) FROM receipt)";
  private static final String SUM = "(SELECT sum(n) FROM owner)";
  private static final String RECEIPTS_DIFFER =
      " AND NOT EXISTS (SELECT 1 FROM receipt GROUP BY owner, n HAVING count(*) > 1)";

  private RequestPatterns() {}

  public static List<UsagePattern> all() {
    Work increment =
        client -> {
          client.pause();
          client.update(INCREMENT, client.random(OWNERS));
        };
    return List.of(
        insertThenCount(),
        insertListPause(),
        auditThenList("transactions", transactions("other", OTHERS, increment)),
        auditThenList("autocommit", autocommit("other", OTHERS, increment)),
        counter("update a counter, read it", autocommit("other", 0, increment)),
        counter("counter beside autocommit updates", autocommit("other", OTHERS, increment)),
        lockCountInsert(),
        family("serial parent, pause, children", "", ""),
        family(
            "serial parent with an audit trigger",
            AUDIT_TRIGGER,
            " AND (SELECT count(*) FROM audit JOIN event ON event.id = audit.event) = :request"),
        upsertOfOneKey(),
        upsertOfNewKeys(),
        outbox("outbox, `SKIP LOCKED`", " SKIP LOCKED", client -> {}),
        outbox(
            "outbox, then count the backlog",
            " SKIP LOCKED",
            client -> client.number("SELECT count(*) FROM event")),
        outbox("outbox, plain `FOR UPDATE`", "", client -> {}),
        chunks(),
        replaceChildren(),
        version(),
        markAllAsRead(),
        savepoint());
  }

  private static Role requests(Work work) {
    return transactions("request", CLIENTS, work);
  }

  private static Role producers() {
    return autocommit(
        "producer",
        OTHERS,
        client -> {
          client.update(ADD_EVENT, client.random(OWNERS));
          client.pause();
        });
  }

  private static UsagePattern insertThenCount() {
    Work work =
        client -> {
          long owner = client.random(OWNERS);
          client.update(ADD_EVENT, owner);
          client.number("SELECT count(*) FROM event WHERE owner = ?", owner);
        };
    return new UsagePattern("insert, then count", EVENT, EVENTS + " = :request", requests(work));
  }

  private static UsagePattern insertListPause() {
    Work work =
        client -> {
          client.update(ADD_EVENT, client.random(OWNERS));
          client.numbers("SELECT id FROM event ORDER BY id DESC LIMIT 20");
          client.pause();
        };
    return new UsagePattern("insert, list, pause", EVENT, EVENTS + " = :request", requests(work));
  }

  private static UsagePattern auditThenList(String changer, Role others) {
    Work work =
        client -> {
          client.update(ADD_EVENT, client.random(OWNERS));
          client.numbers("SELECT n FROM owner ORDER BY id");
          client.pause();
        };
    return new UsagePattern(
        "audit row, then a list that changes by " + changer,
        OWNER + EVENT,
        EVENTS + " = :request AND " + SUM + " = :other",
        requests(work),
        others);
  }

  private static UsagePattern counter(String name, Role others) {
    Work work =
        client -> {
          long owner = client.random(OWNERS);
          client.update(INCREMENT, owner);
          client.update(
              ADD_RECEIPT, owner, client.number("SELECT n FROM owner WHERE id = ?", owner));
        };
    return new UsagePattern(
        name,
        OWNER + RECEIPT,
        SUM + " = :request + :other AND " + RECEIPTS + " = :request" + RECEIPTS_DIFFER,
        requests(work),
        others);
  }

  private static UsagePattern lockCountInsert() {
    Work work =
        client -> {
          long owner = client.random(OWNERS);
          client.number("SELECT id FROM owner WHERE id = ? FOR UPDATE", owner);
          long count = client.number("SELECT count(*) FROM receipt WHERE owner = ?", owner);
          client.update(ADD_RECEIPT, owner, count);
        };
    return new UsagePattern(
        "lock the parent, count, insert",
        OWNER + RECEIPT,
        RECEIPTS + " = :request" + RECEIPTS_DIFFER,
        requests(work));
  }

  private static UsagePattern family(String name, String moreSchema, String moreInvariant) {
    Work work =
        client -> {
          long parent = client.number(ADD_EVENT + " RETURNING id", client.random(OWNERS));
          client.pause();
          client.update(ADD_CHILD, parent);
          client.update(ADD_CHILD, parent);
        };
    return new UsagePattern(
        name,
        EVENT + CHILD.formatted("event") + moreSchema,
        EVENTS
            + " = :request AND NOT EXISTS (SELECT 1 FROM event"
            + " WHERE (SELECT count(*) FROM child WHERE parent = event.id) <> 2)"
            + moreInvariant,
        requests(work));
  }

  private static UsagePattern upsertOfOneKey() {
    String upsert =
        "INSERT INTO owner VALUES (0, 1) ON CONFLICT (id) DO UPDATE SET n = owner.n + 1";
    return new UsagePattern(
        "upsert of one key", OWNER, SUM + " = :request", requests(client -> client.update(upsert)));
  }

  private static UsagePattern upsertOfNewKeys() {
    String upsert =
        "INSERT INTO tag (name) VALUES (?) ON CONFLICT (name) DO UPDATE SET name = excluded.name"
            + " RETURNING id";
    Work work =
        client -> {
          long name = client.unique();
          client.update(ADD_RECEIPT, client.number(upsert, name), name);
          client.pause();
        };
    return new UsagePattern(
        "upsert of new keys, `RETURNING id`",
        "CREATE TABLE tag (id BIGSERIAL PRIMARY KEY, name BIGINT UNIQUE);" + RECEIPT,
        "(SELECT count(*) FROM tag JOIN receipt ON owner = id AND n = name) = :request",
        requests(work));
  }

  private static UsagePattern outbox(String name, String skipping, Work afterwards) {
    Work poll =
        client -> {
          List<Long> ids =
              client.numbers("SELECT id FROM event ORDER BY id LIMIT 50 FOR UPDATE" + skipping);
          client.pause();
          client.batch("INSERT INTO receipt VALUES (0, ?)", ids);
          client.batch("DELETE FROM event WHERE id = ?", ids);
          afterwards.run(client);
        };
    return new UsagePattern(
        name,
        EVENT + RECEIPT,
        EVENTS + " + " + RECEIPTS + " = :producer" + RECEIPTS_DIFFER,
        requests(poll),
        producers());
  }

  private static UsagePattern chunks() {
    Work work = client -> client.batch(ADD_EVENT, Collections.nCopies(CHUNK_ROWS, client.unique()));
    return new UsagePattern(
        "batched chunks of " + CHUNK_ROWS,
        EVENT,
        EVENTS + " = " + CHUNK_ROWS + " * :request",
        requests(work));
  }

  /** Two requests for one parent may both keep their children, since neither locks the parent. */
  private static UsagePattern replaceChildren() {
    Work work =
        client -> {
          long parent = client.random(OWNERS);
          int deleted = client.update("DELETE FROM child WHERE parent = ?", parent);
          client.batch(ADD_CHILD, Collections.nCopies(3, parent));
          client.update(ADD_RECEIPT, parent, deleted);
        };
    return new UsagePattern(
        "replace the children of shared parents",
        OWNER + CHILD.formatted("owner") + RECEIPT,
        "(SELECT count(*) FROM child) + (SELECT coalesce(sum(n), 0) FROM receipt) = 3 * :request",
        requests(work));
  }

  /** A version that has changed is the application's business, and no error of the database. */
  private static UsagePattern version() {
    Work work =
        client -> {
          long owner = client.random(OWNERS);
          long version = client.number("SELECT n FROM owner WHERE id = ?", owner);
          String update = "UPDATE owner SET n = ? WHERE id = ? AND n = ?";
          if (client.update(update, version + 1, owner, version) == 1) {
            client.update(ADD_RECEIPT, owner, version);
          }
        };
    return new UsagePattern(
        "`@Version`", OWNER + RECEIPT, SUM + " = " + RECEIPTS + RECEIPTS_DIFFER, requests(work));
  }

  private static UsagePattern markAllAsRead() {
    Work work =
        client -> {
          long owner = client.random(OWNERS);
          int marked = client.update("UPDATE event SET n = n + 1 WHERE owner = ? AND n = 0", owner);
          client.pause();
          client.update(ADD_RECEIPT, owner, marked);
        };
    return new UsagePattern(
        "mark all as read",
        EVENT + RECEIPT,
        EVENTS
            + " = :producer AND (SELECT count(*) FROM event WHERE n = 1)"
            + " = (SELECT coalesce(sum(n), 0) FROM receipt)",
        requests(work),
        producers());
  }

  private static UsagePattern savepoint() {
    Work work =
        client -> {
          client.update(ADD_EVENT, 1);
          Savepoint savepoint = client.connection().setSavepoint();
          client.update(ADD_EVENT, 2);
          client.pause();
          client.connection().rollback(savepoint);
        };
    return new UsagePattern(
        "savepoint, pause",
        EVENT,
        EVENTS + " = :request AND NOT EXISTS (SELECT 1 FROM event WHERE owner = 2)",
        requests(work));
  }
}
