package dev.lockstep.spring.boot;

import org.springframework.integration.jdbc.store.channel.H2ChannelMessageStoreQueryProvider;

/**
 * The queries for Spring Integration's {@code JdbcChannelMessageStore}. They lock the message that
 * they poll. With H2's own queries, a second poller receives it if its handler takes over a second.
 */
public final class LockstepChannelQueries extends H2ChannelMessageStoreQueryProvider {
  private static final String LOCK = " FOR UPDATE SKIP LOCKED";

  @Override
  public String getPollFromGroupQuery() {
    return super.getPollFromGroupQuery() + LOCK;
  }

  @Override
  public String getPollFromGroupExcludeIdsQuery() {
    return super.getPollFromGroupExcludeIdsQuery() + LOCK;
  }

  @Override
  public String getPriorityPollFromGroupQuery() {
    return super.getPriorityPollFromGroupQuery() + LOCK;
  }

  @Override
  public String getPriorityPollFromGroupExcludeIdsQuery() {
    return super.getPriorityPollFromGroupExcludeIdsQuery() + LOCK;
  }
}
