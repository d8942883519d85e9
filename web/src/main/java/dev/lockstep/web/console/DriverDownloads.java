package dev.lockstep.web.console;

import dev.lockstep.jdbc.Driver;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.WebExchange;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Optional;

/** Serves the JDBC driver that the web port itself uses, and its definition for DBeaver. */
final class DriverDownloads {
  private DriverDownloads() {}

  /** Returns the driver's jar. Empty if its classes are in a directory, or in some other jar. */
  static Optional<Path> jar() {
    return Optional.ofNullable(Driver.class.getProtectionDomain().getCodeSource())
        .map(CodeSource::getLocation)
        .map(Object::toString)
        .filter(location -> location.matches("file:.*/lockstep-jdbc-[\\w.-]+\\.jar"))
        .map(location -> Path.of(URI.create(location)));
  }

  static void sendJar(WebExchange exchange) throws IOException, HttpException {
    Path jar =
        jar()
            .orElseThrow(() ->
                new HttpException(404, "NOT_FOUND", "the driver's jar is not on the class path"));
    send(
        exchange,
        jar.getFileName().toString(),
        "application/java-archive",
        Files.readAllBytes(jar));
  }

  static void sendDbeaverDefinition(WebExchange exchange) throws IOException, HttpException {
    try (InputStream file = DriverDownloads.class.getResourceAsStream("/console/lib/drivers.xml")) {
      if (file == null) {
        throw HttpException.notFound();
      }
      send(exchange, "drivers.xml", "application/xml", file.readAllBytes());
    }
  }

  private static void send(WebExchange exchange, String name, String contentType, byte[] content)
      throws IOException {
    exchange.setHeader("Content-Disposition", "attachment; filename=\"" + name + '"');
    exchange.respond(200, contentType, content);
  }
}
