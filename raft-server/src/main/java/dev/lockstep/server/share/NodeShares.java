package dev.lockstep.server.share;

import dev.lockstep.sql.runtime.connection.CacheBudget;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** The shares of all open databases of a node. Thread-safe. */
public final class NodeShares {
  private final Map<Resource, List<Share>> all = new EnumMap<>(Resource.class);

  private final CacheBudget readerCaches;

  public NodeShares() {
    this(CacheBudget.none());
  }

  public NodeShares(CacheBudget readerCaches) {
    this.readerCaches = readerCaches;
    for (Resource resource : Resource.values()) {
      all.put(resource, new CopyOnWriteArrayList<>());
    }
  }

  /** Returns the number of open accounts. */
  public int databases() {
    return all.get(Resource.WORKERS).size();
  }

  /** Returns the memory for the page caches of all readers, whichever database they read. */
  public CacheBudget readerCaches() {
    return readerCaches;
  }

  /** Opens an account for one more database. */
  public Account open() {
    return new Account();
  }

  /** The shares of one database. Closing the account leaves them to the other databases. */
  public final class Account implements AutoCloseable {
    private final Map<Resource, Share> own = new EnumMap<>(Resource.class);

    private Account() {
      all.forEach((resource, shares) -> {
        Share share = new Share(shares);
        shares.add(share);
        own.put(resource, share);
      });
    }

    public Share of(Resource resource) {
      return own.get(resource);
    }

    public CacheBudget readerCaches() {
      return readerCaches;
    }

    @Override
    public void close() {
      own.forEach((resource, share) -> all.get(resource).remove(share));
    }
  }
}
