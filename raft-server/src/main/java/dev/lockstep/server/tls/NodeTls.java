package dev.lockstep.server.tls;

import dev.lockstep.server.thread.DaemonThreads;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's TLS contexts for its client port and Raft port. A new connection triggers a check for
 * changed files, at most every ten seconds, on the thread {@code lockstep-tls}. Reloaded files
 * apply to later connections; invalid files are logged and ignored. Callers must therefore fetch a
 * context for each connection. Thread-safe.
 */
public final class NodeTls {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** How long before a certificate's expiry the warnings start. */
  public static final Duration WARN_BEFORE = Duration.ofDays(14);

  private final TlsFiles files;
  private final AtomicLong lastCheck = new AtomicLong(System.nanoTime());
  private volatile TlsMaterial material;

  /** The files' timestamps, sizes and identities when they were last read, successfully or not. */
  private String seen;

  private Instant nextWarning = Instant.MIN;

  private NodeTls(TlsFiles files) throws TlsException {
    this.files = files;
    this.seen = fileVersions();
    this.material = TlsMaterial.read(files);
  }

  /**
   * Reads the files.
   *
   * @throws TlsException if a file is unreadable or invalid
   */
  public static NodeTls open(TlsFiles files) throws TlsException {
    NodeTls tls = new NodeTls(files);
    tls.warnOfExpiry();
    return tls;
  }

  /**
   * Returns a socket factory for a client that has no certificate of its own.
   *
   * @param authority the PEM file of the certificate authority to trust
   * @throws TlsException if the file cannot be used
   */
  public static SSLSocketFactory socketsTrusting(Path authority) throws TlsException {
    return TlsMaterial.trusting(authority).context().getSocketFactory();
  }

  private TlsMaterial material() {
    long last = lastCheck.get();
    long now = System.nanoTime();
    if (now - last > POLL_NANOS && lastCheck.compareAndSet(last, now)) {
      // Reload on a separate thread, because the caller may be an event loop and the disk may be
      // slow.
      DaemonThreads.create("lockstep-tls", this::readIfChanged).start();
    }
    return material;
  }

  /** Returns the server context for the client port, where peer certificates are optional. */
  public SslContext forClients() {
    return material().forClients();
  }

  /** Returns the server context that requires a node certificate from the peer. */
  public SslContext forNodes() {
    return material().forNodes();
  }

  /** Returns the client context for mutual TLS with other nodes. */
  public SslContext toNodes() {
    return material().toNodes();
  }

  /** Returns a factory of blocking sockets for mutual TLS with other nodes. */
  public SSLSocketFactory socketsToNodes() {
    return material().toNodes().context().getSocketFactory();
  }

  /** Returns a factory of blocking sockets for the server's side of the client port. */
  public SSLSocketFactory socketsOfClientPort() {
    return material().forClients().context().getSocketFactory();
  }

  /** Whether the peer has shown the certificate of a node. */
  public boolean isNode(SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      TlsMaterial.check(
          material.trust(), Arrays.copyOf(chain, chain.length, X509Certificate[].class));
      return true;
    } catch (SSLPeerUnverifiedException e) {
      // The peer presented no certificate.
      return false;
    } catch (GeneralSecurityException e) {
      LOG.warn("a peer's certificate is not a node's (any more): {}", e.getMessage());
      return false;
    }
  }

  /** Returns the certificate that this node presented in the given TLS session. */
  public Certificate ownCertificate(SSLSession session) {
    Certificate[] shown = session.getLocalCertificates();
    return shown != null && shown.length > 0 ? shown[0] : material.own();
  }

  /** Returns this node's certificate. */
  public X509Certificate certificate() {
    return material.own();
  }

  /** Returns when this node's certificate expires. */
  public Instant expires() {
    return material.own().getNotAfter().toInstant();
  }

  /** Reloads the certificate files if they have changed since they were last read. */
  public synchronized void readIfChanged() {
    try {
      String now = fileVersions();
      if (!now.equals(seen)) {
        seen = now;
        material = TlsMaterial.read(files);
        LOG.info("TLS: reloaded {}, valid until {}", files.certificate(), expires());
      }
      warnOfExpiry();
    } catch (TlsException e) {
      LOG.error("{}; the former certificate stays in use until {}", e.getMessage(), expires());
    } catch (RuntimeException e) {
      // Log here, since no caller would see an exception from this thread.
      LOG.error("TLS: the certificate files could not be read", e);
    }
  }

  private void warnOfExpiry() {
    Instant now = Instant.now();
    if (now.isAfter(nextWarning) && now.plus(WARN_BEFORE).isAfter(expires())) {
      nextWarning = now.plus(Duration.ofDays(1));
      LOG.warn("TLS: {} ends at {}", files.certificate(), expires());
    }
  }

  private String fileVersions() {
    return versionsOf(files.certificate(), files.key(), files.authority());
  }

  /**
   * Returns a fingerprint of the files' metadata, which changes whenever any of the files changes.
   */
  static String versionsOf(Path... paths) {
    List<String> versions = new ArrayList<>();
    for (Path file : paths) {
      try {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        versions.add(
            attributes.lastModifiedTime() + "/" + attributes.size() + "/" + attributes.fileKey());
      } catch (IOException e) {
        versions.add("missing");
      }
    }
    return String.join(" ", versions);
  }
}
