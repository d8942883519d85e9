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

/** Whom a store's certificate may come from, if that is none of the authorities that Java knows. */
final class StoreAuthority {
  /** As Amazon's own tools have it; the library that we use does not look at it. */
  static final String VARIABLE = "AWS_CA_BUNDLE";

  /** The same among Java's properties, where the library has all its settings, too. */
  static final String PROPERTY = "aws.caBundle";

  private StoreAuthority() {}

  /**
   * @return null if none is named: Java's own count
   * @throws IOException if the file cannot be used; the message names it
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
