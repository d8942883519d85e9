package dev.lockstep.embedded;

import dev.lockstep.jdbc.spi.EmbeddedNodes;
import java.sql.SQLException;

/** The {@link java.util.ServiceLoader} provider through which the driver opens embedded nodes. */
public final class InProcessNodes implements EmbeddedNodes {
  /** Used by {@link java.util.ServiceLoader}. */
  public InProcessNodes() {}

  @Override
  public Address open(String place, boolean sqliteMode) throws SQLException {
    return NodeRegistry.INSTANCE.open(place, sqliteMode);
  }
}
