package dev.lockstep.server.query;

import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.sql.pipeline.AccessStatements;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;

/**
 * The passwords that a connection's client knows for its own user: that of the login, and those
 * that it has set since. Any other password is the result of a reset, which the client must not be
 * able to undo. Holds only verifiers. Thread-safe.
 */
final class KnownPasswords {
  private static final int VERIFIERS_MAX = 64;

  /** Oldest first. A change may be rolled back, so the newest need not be the current one. */
  private final Deque<ScramVerifier> verifiers = new ArrayDeque<>();

  KnownPasswords(ScramVerifier login) {
    verifiers.add(login);
  }

  synchronized boolean contains(ScramVerifier verifier) {
    return verifiers.stream().map(ScramVerifier::toText).anyMatch(verifier.toText()::equals);
  }

  /**
   * Records a change of the client's own password, and returns it as a compare-and-set. A check
   * before the write would miss a reset that is in the log, but not applied yet.
   */
  AnalyzedStatement compareAndSet(AnalyzedStatement statement) {
    AccessChange change = statement.access();
    ScramVerifier given = ScramVerifier.parse(change.password());
    ScramVerifier next = given != null ? given : ScramVerifier.of(change.password());
    String sql = AccessStatements.requiringSalt(statement.sql(), salts());
    add(next);
    return AnalyzedStatement.changingAccess(
        sql,
        new AccessChange(change.summary(), change.user(), next.toText(), change.passwordOnly()));
  }

  /** A salt identifies a verifier and is no secret, so it may appear in SQL that is logged. */
  private synchronized List<String> salts() {
    return verifiers.stream().map(each -> Base64.getEncoder().encodeToString(each.salt())).toList();
  }

  private synchronized void add(ScramVerifier verifier) {
    verifiers.add(verifier);
    if (verifiers.size() > VERIFIERS_MAX) {
      verifiers.remove();
    }
  }
}
