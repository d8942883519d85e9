package dev.lockstep.server.tls;

import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of a web port. Unlike {@link NodeTls} it asks clients for no certificate, because
 * browsers would show a dialog. Safe for use by several threads.
 */
public final class HttpsCertificate {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsCertificate.class);

  private final Path certificate;
  private final Path key;
  private volatile SslContext context;

  /** The times and sizes of the files when they were last read, successfully or not. */
  private String fileVersions;

  /**
   * Reads two PEM files.
   *
   * @throws TlsException if either file is unreadable or invalid
   */
  public HttpsCertificate(Path certificate, Path key) throws TlsException {
    this.certificate = certificate;
    this.key = key;
    this.fileVersions = NodeTls.versionsOf(certificate, key);
    this.context = TlsMaterial.forBrowsers(certificate, key);
  }

  /** Returns the current TLS context, to be used for a new connection. */
  public SslContext context() {
    return context;
  }

  /** Reads the files again if they have changed. Unusable files are logged and ignored. */
  public synchronized void readIfChanged() {
    String versions = NodeTls.versionsOf(certificate, key);
    if (versions.equals(fileVersions)) {
      return;
    }
    fileVersions = versions;
    try {
      context = TlsMaterial.forBrowsers(certificate, key);
      LOG.info("TLS: reloaded {} for the web port", certificate);
    } catch (TlsException e) {
      LOG.error("{}; the web port keeps its former certificate", e.getMessage());
    }
  }
}
