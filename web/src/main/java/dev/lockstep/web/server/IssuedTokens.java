package dev.lockstep.web.server;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Issues random tokens that identify accounts and expire after an idle timeout. Thread-safe. */
final class IssuedTokens {
  /**
   * The maximum number of tokens per account. Issuing another evicts the account's least recently
   * used token.
   */
  static final int PER_ACCOUNT_MAX = 100;

  private record Grant(Account account, long usedNanoTime) {}

  private final Duration idleMax;

  /** The issued tokens, least recently used first. */
  private final Map<String, Grant> grants = new LinkedHashMap<>(16, 0.75f, true);

  IssuedTokens(Duration idleMax) {
    this.idleMax = idleMax;
  }

  synchronized String issue(Account account, long nanoTime) {
    List<String> own = tokensWhere(grant -> grant.account().equals(account));
    if (own.size() >= PER_ACCOUNT_MAX) {
      remove(own.get(0));
    }
    String token = RandomToken.next();
    account.retain();
    grants.put(token, new Grant(account, nanoTime));
    return token;
  }

  /** Returns the token's account, if any, and resets the token's idle timeout. */
  synchronized Optional<Account> use(String token, long nanoTime) {
    return Optional.ofNullable(
            grants.computeIfPresent(token, (key, grant) -> new Grant(grant.account(), nanoTime)))
        .map(Grant::account);
  }

  synchronized Optional<Account> remove(String token) {
    Optional<Account> account = Optional.ofNullable(grants.remove(token)).map(Grant::account);
    account.ifPresent(Account::release);
    return account;
  }

  synchronized void expire(long nanoTime) {
    tokensWhere(grant ->
            !grant.account().isValid() || nanoTime - grant.usedNanoTime() > idleMax.toNanos())
        .forEach(this::remove);
  }

  private List<String> tokensWhere(Predicate<Grant> condition) {
    return grants.entrySet().stream()
        .filter(entry -> condition.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
