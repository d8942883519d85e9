package dev.lockstep.server.web;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Starts the HTTP server for the web console and for SQL over HTTP. The implementation is
 * discovered on the class path, so that an embedded node needs no HTTP library.
 */
public interface WebProvider {
  /** The provider on the class path. */
  static Optional<WebProvider> find() {
    return ServiceLoader.load(WebProvider.class, WebProvider.class.getClassLoader()).findFirst();
  }

  /**
   * Opens a port. The nodes need not run yet.
   *
   * @param nodes client addresses of the form HOST:PORT
   * @param authority the PEM file of the nodes' certificate authority, or null if the nodes do not
   *     use TLS
   */
  OpenPort open(WebOptions options, List<String> nodes, Path authority) throws IOException;

  /** A web port that accepts requests. */
  interface OpenPort extends AutoCloseable {
    /** The address of the console. */
    URI uri();

    /**
     * Closes the port after a short wait for running requests, and rolls back open transactions.
     */
    @Override
    void close();
  }
}
