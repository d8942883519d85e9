package dev.lockstep.web.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class IssuedTokensTest {
  private final IssuedTokens tokens = new IssuedTokens(Duration.ofNanos(10));
  private final Account ann = new Account(UserPassword.NONE, "", null, null);
  private final Account bob = new Account(UserPassword.NONE, "", null, null);

  @Test
  void onlyIdleTokensExpire() {
    String idle = tokens.issue(ann, 0);
    String used = tokens.issue(ann, 0);
    tokens.use(used, 9);

    tokens.expire(11);

    assertThat(tokens.use(idle, 11)).isEmpty();
    assertThat(tokens.use(used, 11)).contains(ann);
  }

  @Test
  void anAccountWithTooManyTokensLosesOnlyItsOwn() {
    String ofBob = tokens.issue(bob, 0);
    String oldest = tokens.issue(ann, 0);

    for (int i = 0; i < IssuedTokens.PER_ACCOUNT_MAX; i++) {
      tokens.issue(ann, 0);
    }

    assertThat(tokens.use(oldest, 0)).isEmpty();
    assertThat(tokens.use(ofBob, 0)).contains(bob);
  }
}
