package dev.lockstep.cli.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Loads custom certificate authorities for a store that Java's default trust store does not cover.
 */
final class StoreAuthority {
  /** The environment variable that Amazon's tools use for a CA bundle. The Java SDK ignores it. */
  static final String VARIABLE = "AWS_CA_BUNDLE";

  /**
   * The system property equivalent to {@link #VARIABLE}, in the style of the SDK's other settings.
   */
  static final String PROPERTY = "aws.caBundle";

  private StoreAuthority() {}

  /**
   * Returns trust managers for the configured CA bundle, or null to use Java's defaults.
   *
   * @throws IOException if the file cannot be used; the message names the file
   */
  static TrustManager[] trust() throws IOException {
    String file = System.getProperty(PROPERTY, System.getenv(VARIABLE));
    if (file == null || file.isBlank()) {
      return null;
    }
    try (InputStream in = Files.newInputStream(Path.of(file))) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
      if (store.size() == 0) {
        throw new IOException("there is no certificate in it");
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return factory.getTrustManagers();
    } catch (IOException | GeneralSecurityException e) {
      throw new IOException(VARIABLE + "=" + file + " cannot be used: " + e.getMessage(), e);
    }
  }
}
