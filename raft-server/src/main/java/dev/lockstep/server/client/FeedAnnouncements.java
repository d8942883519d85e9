package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ServerPush.FeedMoved;
import dev.lockstep.server.apply.FeedProgress;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.function.Supplier;

/**
 * Supplies the {@link FeedMoved} messages that tell a client when a change feed last changed. The
 * client names the feed in its connection handshake.
 */
final class FeedAnnouncements {
  private FeedAnnouncements() {}

  /**
   * Returns a thread-safe supplier of the latest position of the change feed that the client named
   * in its handshake. The supplier returns null if the client named no feed.
   */
  static Supplier<FeedMoved> of(Hello hello, FeedProgress progress, Permissions permissions) {
    String name = hello.properties().get(FeedMoved.PROPERTY);
    if (name == null) {
      return () -> null;
    }
    String feed = SqlNames.lower(name);
    RequiredRights select = RequiredRights.of(new Need.ToFollow(feed, List.of()));
    return () -> permissions.allow(select) ? progress.of(feed) : progress.ofDefinitions();
  }
}
