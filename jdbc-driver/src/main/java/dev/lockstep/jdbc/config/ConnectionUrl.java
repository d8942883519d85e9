package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.NodeAddress;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Parses the driver's two URL forms, {@code
 * jdbc:lockstep://host[:port],[host[:port]…]/database[?name=value&…]} and {@code
 * jdbc:lockstep:embedded:place[?name=value&…]}. The place is a directory or the name of an
 * in-memory database. Host, database, place, names and values may be percent-encoded. An IPv6
 * address goes in brackets.
 *
 * <p>Error messages never quote the URL, because pools and frameworks log them and the URL may
 * contain a password. No part is safe to quote: a password with an unescaped character can be
 * mistaken for any other part.
 */
public final class ConnectionUrl {
  public static final String PREFIX = "jdbc:lockstep:";

  /**
   * An optional URL segment after {@link #PREFIX}. It exists because some tools detect SQLite by
   * finding this text in the URL.
   */
  private static final String ALIAS = "sqlite:";

  /** Like {@link #ALIAS}, for tools that look for PostgreSQL. It demands that kind. */
  private static final String POSTGRESQL = RetiredProperties.POSTGRESQL + ":";

  /**
   * The URL segment after {@link #PREFIX} that selects an embedded database, as in {@code
   * jdbc:lockstep:embedded:data}.
   */
  private static final String EMBEDDED = "embedded:";

  private static final int HOSTS_MAX = 64;

  private ConnectionUrl() {}

  /** Returns whether the URL has this driver's prefix. Does not parse the rest. */
  public static boolean isAccepted(String url) {
    return url != null && url.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
  }

  /**
   * Parses a URL.
   *
   * @param properties override the properties in the URL
   * @throws SQLException 08001 if the URL is malformed, 22023 if a property is invalid
   */
  public static ConnectionSettings parse(String url, Properties properties) throws SQLException {
    String rest = url.substring(PREFIX.length());
    String implied = "";
    if (rest.startsWith(ALIAS)) {
      rest = rest.substring(ALIAS.length());
    } else if (rest.startsWith(POSTGRESQL)) {
      rest = rest.substring(POSTGRESQL.length());
      implied = RetiredProperties.DIALECT + "=" + RetiredProperties.POSTGRESQL + "&";
    }
    int query = rest.indexOf('?');
    String listed = implied + (query < 0 ? "" : rest.substring(query + 1));
    String shown = query < 0 ? url : url.substring(0, url.indexOf('?'));
    if (rest.startsWith(EMBEDDED)) {
      String place =
          decode(rest.substring(EMBEDDED.length(), query < 0 ? rest.length() : query), "the place");
      if (place.isBlank() || place.equals("memory:")) {
        throw malformed("a directory, or memory: and a name, is expected after 'embedded:'");
      }
      return withProperties(new ConnectionSettings(shown, place), given(listed), properties);
    }
    if (!rest.startsWith("//")) {
      throw malformed("'//' and the nodes are expected after 'jdbc:lockstep:'");
    }
    String path = rest.substring(2, query < 0 ? rest.length() : query);
    if (path.indexOf('@') >= 0 && path.indexOf('@') < path.indexOf('/')) {
      throw malformed("give the user after the database, as ?user=…&password=…, not before '@'");
    }
    int slash = path.indexOf('/');
    if (slash < 0) {
      throw malformed("'/' and the name of the database are expected after the nodes");
    }
    String database = decode(path.substring(slash + 1), "the name of the database");
    if (database.isEmpty()) {
      throw malformed("the name of the database is missing");
    }
    if (database.indexOf('/') >= 0) {
      throw malformed("the name of the database contains '/'");
    }
    return withProperties(
        new ConnectionSettings(shown, nodes(path.substring(0, slash)), database),
        given(listed),
        properties);
  }

  private static ConnectionSettings withProperties(
      ConnectionSettings settings, List<GivenProperty> given, Properties properties)
      throws SQLException {
    allOf(properties)
        .forEach((name, value) -> given.add(new GivenProperty(name.toString(), value.toString())));
    return settings.with(given);
  }

  /**
   * Returns the URL that pgjdbc would report, by which libraries recognise PostgreSQL. It always
   * has the ports, so it cannot lead pgjdbc to a PostgreSQL server on the same host.
   *
   * @param nodes empty for an embedded node
   */
  public static String forPgjdbc(List<NodeAddress> nodes, String database) {
    String hosts = nodes.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
    return "jdbc:postgresql://"
        + (nodes.isEmpty() ? "embedded.invalid" : hosts)
        + "/"
        + URLEncoder.encode(database, StandardCharsets.UTF_8);
  }

  /** Copies the properties including their defaults, which {@code entrySet()} omits. */
  private static Properties allOf(Properties properties) {
    Properties all = new Properties();
    if (properties != null) {
      all.putAll(properties);
      properties.stringPropertyNames().forEach(n -> all.put(n, properties.getProperty(n)));
    }
    return all;
  }

  private static List<NodeAddress> nodes(String text) throws SQLException {
    if (text.isEmpty()) {
      throw malformed("a node is expected between '//' and '/'");
    }
    List<NodeAddress> nodes = new ArrayList<>();
    for (String node : text.split(",", -1)) {
      nodes.add(node(node, "node " + (nodes.size() + 1)));
      if (nodes.size() > HOSTS_MAX) {
        throw malformed("there are more than " + HOSTS_MAX + " nodes");
      }
    }
    return nodes;
  }

  /**
   * Parses one {@code host[:port]}.
   *
   * @param which a label for error messages, such as "node 2"
   */
  private static NodeAddress node(String text, String which) throws SQLException {
    if (text.isEmpty()) {
      throw malformed("the list of nodes has an empty entry");
    }
    String host;
    String port;
    if (text.startsWith("[")) {
      int end = text.indexOf(']');
      if (end < 0) {
        throw malformed("']' is missing after the address of " + which);
      }
      host = text.substring(1, end);
      port = text.substring(end + 1);
      if (!port.isEmpty() && !port.startsWith(":")) {
        throw malformed("':' and a port are expected after ']' of " + which);
      }
    } else {
      int colon = text.indexOf(':');
      host = colon < 0 ? text : text.substring(0, colon);
      port = colon < 0 ? "" : text.substring(colon);
      if (port.indexOf(':', 1) > 0) {
        throw malformed("write an IPv6 address in brackets, as [::1]; " + which + " has two ':'");
      }
    }
    host = decode(host, which);
    if (host.isBlank()) {
      throw malformed("a host is missing before the port of " + which);
    }
    return new NodeAddress(
        host, port.isEmpty() ? NodeAddress.DEFAULT_PORT : port(port.substring(1), which));
  }

  private static int port(String text, String which) throws SQLException {
    if (text.matches("[0-9]{1,5}")) {
      int port = Integer.parseInt(text);
      if (port >= 1 && port <= 65_535) {
        return port;
      }
    }
    throw malformed("a port is a number from 1 to 65535, and that of " + which + " is not");
  }

  private static List<GivenProperty> given(String query) throws SQLException {
    List<GivenProperty> given = new ArrayList<>();
    String before = "'?'";
    boolean followsPassword = false;
    for (String property : query.split("&", -1)) {
      if (property.isEmpty()) {
        continue;
      }
      int equals = property.indexOf('=');
      if (equals <= 0) {
        throw malformed("name=value is expected after " + before + "; write '&' in a value as %26");
      }
      String name = decode(property.substring(0, equals), "a property's name after " + before);
      String place =
          ConnectionSettings.isProperty(name) ? "property " + name : "an unknown property";
      given.add(
          new GivenProperty(
              name, decode(property.substring(equals + 1), place), before, !followsPassword));
      before = place;
      followsPassword |= name.equals(ConnectionProperty.PASSWORD.name());
    }
    return given;
  }

  /**
   * Decodes percent escapes. Unlike in HTML forms, a plus sign is not a space.
   *
   * @param what a label for error messages, such as "the name of the database"
   */
  private static String decode(String text, String what) throws SQLException {
    if (text.indexOf('%') < 0) {
      return text;
    }
    ByteBuffer bytes = ByteBuffer.allocate(text.length() * 3);
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      if (c == '%') {
        if (i + 2 >= text.length()
            || !HexFormat.isHexDigit(text.charAt(i + 1))
            || !HexFormat.isHexDigit(text.charAt(i + 2))) {
          throw malformed(
              "two hexadecimal digits are expected after '%' in " + what + "; '%' itself is %25");
        }
        bytes.put((byte) HexFormat.fromHexDigits(text, i + 1, i + 3));
        i += 3;
      } else {
        bytes.put(Character.toString(c).getBytes(StandardCharsets.UTF_8));
        i += Character.charCount(c);
      }
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
    } catch (CharacterCodingException e) {
      throw malformed(what + " is not UTF-8 after percent-decoding");
    }
  }

  private static SQLException malformed(String what) {
    return DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(
        "malformed URL: "
            + what
            + "; expected is jdbc:lockstep://host[:port],…/database?name=value");
  }
}
