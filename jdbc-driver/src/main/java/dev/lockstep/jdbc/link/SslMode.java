package dev.lockstep.jdbc.link;

/** The TLS modes, named as in PostgreSQL's {@code sslmode}. */
public enum SslMode {
  /** Never uses TLS. */
  DISABLE,
  /** Uses TLS if the node requires it. Verifies the certificate only if a CA file is given. */
  PREFER,
  /** Always uses TLS. Verifies the certificate only if a CA file is given. */
  REQUIRE,
  /** Always uses TLS, and requires a certificate from a trusted CA. */
  VERIFY_CA,
  /** Like {@link #VERIFY_CA}, and also verifies the host name. */
  VERIFY_FULL
}
