package dev.lockstep.server.tls;

import dev.lockstep.protocol.CertificateFailure;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Date;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The TLS contexts built from one version of the certificate files.
 *
 * @param own the node's certificate
 * @param trust validates certificates against the nodes' certificate authorities
 * @param forClients the server context in which client certificates are optional
 * @param forNodes the server context that requires a node certificate
 * @param toNodes the client context for connecting to other nodes
 */
record TlsMaterial(
    X509Certificate own,
    X509TrustManager trust,
    JdkSslContext forClients,
    JdkSslContext forNodes,
    JdkSslContext toNodes) {
  private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  static TlsMaterial read(TlsFiles files) throws TlsException {
    List<X509Certificate> chain = unexpiredChain(files.certificate());
    X509Certificate own = chain.get(0);
    PrivateKey key = PemFile.read(files.key()).key(own.getPublicKey());
    checkPair(files.certificate(), files.key(), own, key);
    X509TrustManager trust = trust(files.authority());
    checkSigned(files, chain, trust);
    try {
      X509Certificate[] certificates = chain.toArray(new X509Certificate[0]);
      return new TlsMaterial(
          own,
          trust,
          build(SslContextBuilder.forServer(key, certificates), trust, ClientAuth.OPTIONAL),
          build(SslContextBuilder.forServer(key, certificates), trust, ClientAuth.REQUIRE),
          build(
              // Skip host name verification: a node is identified by its signing authority.
              SslContextBuilder.forClient()
                  .keyManager(key, certificates)
                  .endpointIdentificationAlgorithm(null),
              trust,
              ClientAuth.NONE));
    } catch (SSLException e) {
      throw new TlsException(files.certificate(), "cannot be used: " + e.getMessage(), e);
    }
  }

  /** Creates a client context that trusts the given authority and presents no certificate. */
  static JdkSslContext trusting(Path authority) throws TlsException {
    try {
      return build(
          SslContextBuilder.forClient().endpointIdentificationAlgorithm(null),
          trust(authority),
          ClientAuth.NONE);
    } catch (SSLException e) {
      throw new TlsException(authority, "cannot be used: " + e.getMessage(), e);
    }
  }

  /** Creates a server TLS context that does not ask clients for a certificate. */
  static SslContext forBrowsers(Path certificateFile, Path keyFile) throws TlsException {
    List<X509Certificate> chain = unexpiredChain(certificateFile);
    PrivateKey key = PemFile.read(keyFile).key(chain.get(0).getPublicKey());
    checkPair(certificateFile, keyFile, chain.get(0), key);
    try {
      return SslContextBuilder.forServer(key, chain)
          .sslProvider(SslProvider.JDK)
          .protocols(PROTOCOLS)
          .build();
    } catch (SSLException e) {
      throw new TlsException(certificateFile, "cannot be used: " + e.getMessage(), e);
    }
  }

  private static List<X509Certificate> unexpiredChain(Path file) throws TlsException {
    List<X509Certificate> chain = PemFile.read(file).certificates();
    Date end = chain.get(0).getNotAfter();
    if (end.before(new Date())) {
      throw new TlsException(file, "expired at " + end.toInstant());
    }
    return chain;
  }

  private static JdkSslContext build(
      SslContextBuilder builder, X509TrustManager trust, ClientAuth clientAuth)
      throws SSLException {
    return (JdkSslContext)
        builder
            .sslProvider(SslProvider.JDK)
            .protocols(PROTOCOLS)
            .trustManager((TrustManager) trust)
            .clientAuth(clientAuth)
            .build();
  }

  private static X509TrustManager trust(Path authority) throws TlsException {
    List<X509Certificate> authorities = PemFile.read(authority).certificates();
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate each : authorities) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return (X509TrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new TlsException(authority, "cannot be used: " + e.getMessage(), e);
    }
  }

  /**
   * Checks that the key matches the certificate, which may not hold while files are being replaced.
   */
  private static void checkPair(
      Path certificateFile, Path keyFile, X509Certificate own, PrivateKey key) throws TlsException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    try {
      byte[] challenge = new byte[32];
      new SecureRandom().nextBytes(challenge);
      Signature signer = signature(algorithm, key);
      signer.initSign(key);
      signer.update(challenge);
      Signature verifier = signature(algorithm, key);
      verifier.initVerify(own.getPublicKey());
      verifier.update(challenge);
      if (verifier.verify(signer.sign())) {
        return;
      }
    } catch (GeneralSecurityException e) {
      // Fall through to the exception below, which reports that key and certificate do not match.
    }
    throw new TlsException(keyFile, "is not the key of the certificate " + certificateFile);
  }

  private static Signature signature(String algorithm, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance(algorithm);
    if (algorithm.equals("RSASSA-PSS")) {
      // The RSASSA-PSS signature algorithm needs explicit parameters. Use the key's parameters if
      // it has any, and otherwise SHA-256.
      AlgorithmParameterSpec own = ((RSAKey) key).getParams();
      signature.setParameter(
          own != null
              ? own
              : new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
    }
    return signature;
  }

  private static void checkSigned(
      TlsFiles files, List<X509Certificate> chain, X509TrustManager trust) throws TlsException {
    try {
      check(trust, chain.toArray(new X509Certificate[0]));
    } catch (GeneralSecurityException e) {
      throw new TlsException(
          files.certificate(),
          "other nodes would refuse it, by the authorities of "
              + files.authority()
              + ": "
              + CertificateFailure.reason(e),
          e);
    }
  }

  /**
   * Verifies that a certificate chain is currently valid and signed by a certificate authority that
   * is trusted to issue node certificates.
   *
   * @throws GeneralSecurityException if the chain is untrusted, expired or otherwise invalid
   */
  static void check(X509TrustManager trust, X509Certificate[] chain)
      throws GeneralSecurityException {
    trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
  }
}
