package dev.lockstep.jdbc.link;

import dev.lockstep.jdbc.error.DriverSqlState;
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

/** A connection's TLS configuration, based on the JDK's TLS implementation. Thread-safe. */
public final class TlsClient {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private final SslMode mode;

  /**
   * The TLS context. In modes that do not verify certificates it is null until first used, because
   * most such connections never use TLS.
   */
  private volatile SSLContext context;

  private TlsClient(SslMode mode, SSLContext context) {
    this.mode = mode;
    this.context = context;
  }

  /**
   * Loads the trusted CA certificates.
   *
   * @param rootCertificate a PEM file of trusted CAs, or empty to use the JVM's trust store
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
      // Omit the cause, whose message would reveal the property's value.
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "property sslrootcert: there is no such file, or it may not be read");
    } catch (IOException | GeneralSecurityException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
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

  /** Returns whether plaintext connections are forbidden. */
  boolean isRequired() {
    return mode.compareTo(SslMode.REQUIRE) >= 0;
  }

  /** Returns whether TLS may be used when a node requires it. */
  boolean isAllowed() {
    return mode != SslMode.DISABLE;
  }

  /** Performs the TLS handshake on a connected socket, whose timeout applies to each read. */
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

  /**
   * Trusts every certificate. A password login still detects a man in the middle, because SCRAM
   * channel binding ties the login to the node's real certificate.
   */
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
