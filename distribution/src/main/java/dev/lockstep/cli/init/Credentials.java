package dev.lockstep.cli.init;

import dev.lockstep.server.node.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Set;

/** A cluster's authority and first passwords, and the files that hold them. */
record Credentials(CertificateAuthority authority, Secret adminPassword) {
  static final String AUTHORITY = "ca.crt";
  static final String AUTHORITY_KEY = "ca.key";
  static final String ADMIN_PASSWORD = "admin-password";
  static final String APP_PASSWORD = "app-password";
  static final String MIGRATIONS_PASSWORD = "migrations-password";
  static final String USERS = "users.sql";

  /** The administrator's login options, which any command reads from the argument {@code @FILE}. */
  static final String ADMIN_LOGIN = "admin";

  /** A copy of that file, which scripts may name for {@code lockstep sql}. */
  static final String ADMIN_SQL = "admin-sql";

  static final Set<String> FILES =
      Set.of(
          AUTHORITY,
          AUTHORITY_KEY,
          ADMIN_PASSWORD,
          APP_PASSWORD,
          MIGRATIONS_PASSWORD,
          USERS,
          ADMIN_LOGIN,
          ADMIN_SQL);

  private static final int PASSWORD_BYTES = 16;

  private static final String USERS_TEMPLATE =
      """
      BEGIN;
      CREATE USER app PASSWORD '%s';
      GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES TO app;
      CREATE USER migrations PASSWORD '%s';
      GRANT CREATE TO migrations;
      COMMIT;
      """;

  static Credentials create(String cluster, Instant now)
      throws IOException, GeneralSecurityException {
    return new Credentials(CertificateAuthority.create(cluster, now), new Secret(newPassword()));
  }

  static Credentials read(Path directory) throws IOException {
    return new Credentials(
        readAuthority(directory), Secret.read(directory.resolve(ADMIN_PASSWORD)));
  }

  static CertificateAuthority readAuthority(Path directory) throws IOException {
    return new CertificateAuthority(
        Pem.readCertificate(directory.resolve(AUTHORITY)),
        Pem.readKey(directory.resolve(AUTHORITY_KEY)));
  }

  /** Writes the files that a node gets. The authority's key is not among them. */
  void writeForNode(StagedDirectory out) throws IOException, GeneralSecurityException {
    out.write(AUTHORITY, Pem.of(authority.certificate()));
    out.writeSecret(ADMIN_PASSWORD, adminPassword.text() + "\n");
  }

  /**
   * Writes all files, with new passwords for the application's users.
   *
   * @param directory where the files will be after the commit
   */
  void writeForOperator(StagedDirectory out, Path directory)
      throws IOException, GeneralSecurityException {
    writeForNode(out);
    out.writeSecret(AUTHORITY_KEY, Pem.of(authority.key()));
    String app = newPassword();
    String migrations = newPassword();
    out.writeSecret(APP_PASSWORD, app + "\n");
    out.writeSecret(MIGRATIONS_PASSWORD, migrations + "\n");
    out.writeSecret(USERS, USERS_TEMPLATE.formatted(app, migrations));
    String login =
        "--user admin\n--password-file %s\n--tls-ca %s\n"
            .formatted(
                quoted(directory.resolve(ADMIN_PASSWORD)), quoted(directory.resolve(AUTHORITY)));
    out.write(ADMIN_LOGIN, login);
    out.write(ADMIN_SQL, login);
  }

  /** Quotes a path for an argument file of picocli. */
  private static String quoted(Path file) {
    return '"' + file.toAbsolutePath().toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static String newPassword() {
    byte[] bytes = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
