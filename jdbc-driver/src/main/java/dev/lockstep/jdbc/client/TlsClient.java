package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.CertificateFailure;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** TLS as one connection wants it, with the JDK's own means. Safe for use by several threads. */
public final class TlsClient {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private final SslMode mode;

  /** Null until it is needed, as few clusters need one that trusts everybody. */
  private volatile SSLContext context;

  private TlsClient(SslMode mode, SSLContext context) {
    this.mode = mode;
    this.context = context;
  }

  /**
   * Reads the authorities.
   *
   * @param rootCertificate PEM file with the authorities that are trusted; empty for those that the
   *     JVM trusts
   * @throws SQLException if the file cannot be used
   */
  public static TlsClient of(SslMode mode, String rootCertificate) throws SQLException {
    boolean verifies =
        mode == SslMode.VERIFY_CA || mode == SslMode.VERIFY_FULL || !rootCertificate.isEmpty();
    if (mode == SslMode.DISABLE || !verifies) {
      return new TlsClient(mode, null);
    }
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(rootCertificate.isEmpty() ? null : authorities(rootCertificate));
      return new TlsClient(mode, context(factory.getTrustManagers()));
    } catch (FileNotFoundException e) {
      // Its message has the value of the property.
      throw SqlState.INVALID_ARGUMENT.exception(
          "property sslrootcert: there is no such file, or it may not be read");
    } catch (IOException | GeneralSecurityException e) {
      throw SqlState.INVALID_ARGUMENT.exception(
          "property sslrootcert: the file cannot be used: " + e.getMessage(), e);
    }
  }

  private static SSLContext context(TrustManager... trust) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust, null);
    return context;
  }

  private static KeyStore authorities(String file) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream in = new FileInputStream(file)) {
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("authority-" + store.size(), certificate);
      }
    }
    if (store.size() == 0) {
      throw new IOException("it has no certificate");
    }
    return store;
  }

  /** Whether plain text is not to be tried. */
  boolean isRequired() {
    return mode.compareTo(SslMode.REQUIRE) >= 0;
  }

  /** Whether a node that speaks TLS only is to be spoken to. */
  boolean isAllowed() {
    return mode != SslMode.DISABLE;
  }

  /** Begins TLS on a connected socket, whose timeout counts for each step. */
  SSLSocket wrap(Socket socket, NodeAddress address) throws IOException {
    if (context == null) {
      try {
        context = context(new Everybody());
      } catch (GeneralSecurityException e) {
        throw new IOException("this JVM has no TLS: " + e.getMessage(), e);
      }
    }
    SSLSocket tls =
        (SSLSocket)
            context.getSocketFactory().createSocket(socket, address.host(), address.port(), true);
    tls.setEnabledProtocols(PROTOCOLS);
    if (mode == SslMode.VERIFY_FULL) {
      SSLParameters parameters = tls.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      tls.setSSLParameters(parameters);
    }
    try {
      tls.startHandshake();
    } catch (SSLHandshakeException e) {
      SSLHandshakeException told = new SSLHandshakeException(CertificateFailure.reason(e));
      told.initCause(e);
      throw told;
    }
    return tls;
  }

  /** Trusts whoever answers; a login with a password notices a stranger between the two. */
  private static final class Everybody extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
