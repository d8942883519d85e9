package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.hibernate.HibernateEntities.Account;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pessimistic locks of JPA keep others waiting. */
@Tag("slow")
final class HibernateLocksIT extends HibernateOnNodes {
  private static final String FREE = "select a from Account a where a.ordinal = 0 order by a.id";

  private List<String> names(int timeoutMillis) {
    return sessions.fromTransaction(session ->
        session
            .createQuery(FREE, Account.class)
            .setLockMode(LockModeType.PESSIMISTIC_WRITE)
            .setHint("jakarta.persistence.lock.timeout", timeoutMillis)
            .getResultList()
            .stream()
            .map(account -> account.name)
            .toList());
  }

  @Test
  void lockedRowIsSkippedOrWaitedFor() throws Exception {
    inTransaction(session -> {
      session.persist(new Account("ann", 1));
      session.persist(new Account("bob", 1));
    });
    CompletableFuture<Long> other = new CompletableFuture<>();
    inTransaction(session -> {
      Account ann =
          session
              .createQuery(FREE, Account.class)
              .setMaxResults(1)
              .setLockMode(LockModeType.PESSIMISTIC_WRITE)
              .getSingleResult();
      assertThat(ann.name).isEqualTo("ann");
      // Hibernate's lock timeout -2 means SKIP LOCKED.
      assertThat(names(-2)).containsExactly("bob");
      CompletableFuture.runAsync(() ->
              inTransaction(waiting ->
                  other.complete(
                      waiting.find(Account.class, ann.id, LockModeType.PESSIMISTIC_WRITE, Map.of())
                          .balance)))
          .exceptionally(failure -> {
            other.completeExceptionally(failure);
            return null;
          });
      ann.balance = 7;
      session.flush();
      assertThat(other).isNotDone();
    });
    assertThat(other.get(1, TimeUnit.MINUTES)).isEqualTo(7);
  }
}
