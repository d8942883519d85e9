package dev.lockstep.cli.login;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import picocli.CommandLine.Option;

/**
 * Command-line login options. They keep the password out of the URL, where other local users could
 * see it.
 */
public final class LoginFlags {
  @Option(names = "--user", paramLabel = "NAME", description = "User to log in as.")
  private String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File whose first line is the user's password.")
  private Path passwordFile;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description = "PEM file with the nodes' authority; the same as sslrootcert in the URL.")
  private Path authority;

  /**
   * Returns the login options as JDBC connection properties.
   *
   * @throws IOException if the password file cannot be read; the message names the file
   */
  public Properties properties() throws IOException {
    Properties properties = new Properties();
    if (user != null) {
      properties.setProperty("user", user);
    }
    if (authority != null) {
      properties.setProperty("sslrootcert", authority.toString());
    }
    if (passwordFile != null) {
      try (BufferedReader reader = Files.newBufferedReader(passwordFile)) {
        String password = reader.readLine();
        properties.setProperty("password", password == null ? "" : password);
      } catch (NoSuchFileException e) {
        throw new IOException("there is no file " + passwordFile, e);
      } catch (IOException e) {
        throw new IOException("cannot read " + passwordFile + ": " + e, e);
      }
    }
    return properties;
  }
}
