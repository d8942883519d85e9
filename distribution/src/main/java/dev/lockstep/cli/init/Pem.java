package dev.lockstep.cli.init;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** Reads and writes certificates and private keys in the PEM format (RFC 7468). */
final class Pem {
  private Pem() {}

  static String of(X509Certificate certificate) throws IOException, GeneralSecurityException {
    return text(new PemObject("CERTIFICATE", certificate.getEncoded()));
  }

  static String of(PrivateKey key) throws IOException {
    return text(new PemObject("PRIVATE KEY", key.getEncoded()));
  }

  private static String text(PemObject block) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(block);
    }
    return text.toString();
  }

  static X509Certificate readCertificate(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    } catch (CertificateException e) {
      throw new IOException(file + " is not a certificate", e);
    }
  }

  /** Reads an unencrypted elliptic-curve key in the format PKCS#8. */
  static PrivateKey readKey(Path file) throws IOException {
    String text = Files.readString(file, ISO_8859_1);
    try (PemReader reader = new PemReader(new StringReader(text))) {
      PemObject block = reader.readPemObject();
      byte[] encoded = block == null ? new byte[0] : block.getContent();
      return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
    } catch (IOException | GeneralSecurityException | DecoderException e) {
      throw new IOException(file + " is not a private key that 'lockstep init' has written", e);
    }
  }
}
