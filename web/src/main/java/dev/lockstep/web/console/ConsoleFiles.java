package dev.lockstep.web.console;

import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.WebExchange;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the console's static files and the manual from the class path. */
final class ConsoleFiles {
  /**
   * Matches the paths that may be served. Directory names cannot contain dots, which prevents path
   * traversal.
   */
  private static final Pattern PATH =
      Pattern.compile("/console/(?:[a-z]+/){0,3}\\w[\\w.-]{0,60}\\.(html|js|css|svg|png|md)");

  private static final Map<String, String> CONTENT_TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml",
          "png", "image/png",
          "md", "text/markdown; charset=utf-8");

  private ConsoleFiles() {}

  static void serve(WebExchange exchange) throws IOException, HttpException {
    String path = exchange.path().equals("/") ? "/console/index.html" : exchange.path();
    Matcher name = PATH.matcher(path);
    try (InputStream file = name.matches() ? ConsoleFiles.class.getResourceAsStream(path) : null) {
      if (file == null) {
        throw new HttpException(404, "NOT_FOUND", "the console has no such file");
      }
      file.transferTo(exchange.stream(CONTENT_TYPES.get(name.group(1))));
    }
  }
}
