package dev.lockstep.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.node.Secret;
import java.net.URLDecoder;

/**
 * The user name and password of an HTTP caller.
 *
 * @param user the user name; empty if the request carries no credentials
 */
record UserPassword(String user, Secret password) {
  static final UserPassword NONE = new UserPassword("", new Secret(""));

  private static final int CHARACTERS_MAX = 1_024;

  static UserPassword of(String user, String password) throws HttpException {
    if (user.length() > CHARACTERS_MAX || password.length() > CHARACTERS_MAX) {
      throw HttpException.unauthorized(
          "a user or password has at most " + CHARACTERS_MAX + " characters");
    }
    if (user.equalsIgnoreCase(LoginOptions.NODE)) {
      throw HttpException.unauthorized("nodes cannot log in at the web port");
    }
    return user.isEmpty() ? NONE : new UserPassword(user, new Secret(password));
  }

  /** Reads {@code user:password}, of which both parts may be percent-encoded. */
  static UserPassword ofToken(String token) throws HttpException {
    int colon = token.indexOf(':');
    return of(decode(token.substring(0, colon)), decode(token.substring(colon + 1)));
  }

  private static String decode(String text) throws HttpException {
    try {
      // Keep "+" rather than decoding it as a space, because Base64 passwords contain plus signs.
      return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      throw HttpException.unauthorized("the token has a malformed percent escape: write % as %25");
    }
  }
}
