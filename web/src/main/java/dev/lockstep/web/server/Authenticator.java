package dev.lockstep.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.ssl.SslHandler;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Authenticates HTTP requests. Programs send {@code user:password} as a bearer token. A browser
 * exchanges the password for a random token, and uses that token to obtain single-use download
 * tickets. No cookies are used, which prevents cross-site request forgery. Thread-safe.
 */
final class Authenticator implements WebService {
  private static final String BEARER = "Bearer";
  private static final AttributeKey<SocketLogin> SOCKET_LOGIN =
      AttributeKey.valueOf(Authenticator.class, "login");

  /**
   * The last successful login on an HTTP connection. Later requests on the connection skip the
   * delay against password guessing if they send the same token.
   *
   * @param token the bearer token from the Authorization header
   */
  private record SocketLogin(String token, String address, Account account) {
    boolean covers(String otherToken, String otherAddress) {
      return account.isValid()
          && address.equals(otherAddress)
          && MessageDigest.isEqual(otherToken.getBytes(UTF_8), token.getBytes(UTF_8));
    }
  }

  private final Accounts accounts;
  private final boolean behindProxy;
  private final IssuedTokens browserTokens = new IssuedTokens(Duration.ofMinutes(30));
  private final IssuedTokens tickets = new IssuedTokens(Duration.ofMinutes(1));

  Authenticator(Accounts accounts, boolean behindProxy) {
    this.accounts = accounts;
    this.behindProxy = behindProxy;
  }

  @Override
  public void addRoutes(Routes routes) {
    routes.postPublic("/api/login", this::logInBrowser);
    routes.postPublic("/api/logout", this::logOutBrowser);
    routes.post("/api/switch", this::switchDatabase);
    routes.post("/api/ticket", this::issueTicket);
  }

  Account byToken(WebExchange exchange) throws HttpException {
    String token = bearerToken(exchange);
    if (!token.isEmpty() && token.indexOf(':') < 0) {
      return verified(
          browserTokens.use(token, System.nanoTime()),
          exchange,
          "the login has expired, or the token is not of the form user:password");
    }
    String address = clientAddress(exchange);
    Attribute<SocketLogin> proved = exchange.connection().channel().attr(SOCKET_LOGIN);
    SocketLogin last = proved.getAndSet(null);
    Account account;
    if (last != null && last.covers(token, address) && last.account().isOf(exchange.database())) {
      account = last.account();
      accounts.verify(account, address);
    } else {
      account =
          logIn(
              token.isEmpty() ? UserPassword.NONE : UserPassword.ofToken(token),
              exchange.database(),
              exchange);
    }
    proved.set(new SocketLogin(token, address, account));
    return account;
  }

  Account byTicket(WebExchange exchange) throws HttpException {
    return verified(
        exchange.parameter("ticket").flatMap(tickets::remove),
        exchange,
        "the ticket has expired or was used");
  }

  private Account verified(Optional<Account> found, WebExchange exchange, String ifMissing)
      throws HttpException {
    Account account = found.orElseThrow(() -> HttpException.unauthorized(ifMissing));
    if (!account.isOf(exchange.database())) {
      throw HttpException.unauthorized("the login is for another database");
    }
    accounts.verify(account, clientAddress(exchange));
    return account;
  }

  private Account logIn(UserPassword caller, String database, WebExchange exchange)
      throws HttpException {
    boolean tls = exchange.connection().channel().pipeline().get(SslHandler.class) != null;
    return accounts.logIn(caller, database, clientAddress(exchange), tls);
  }

  private void logInBrowser(WebExchange exchange) throws HttpException, IOException {
    JsonObject form = exchange.json();
    UserPassword caller = UserPassword.of(form.string("user"), form.string("password"));
    issueToken(exchange, logIn(caller, exchange.database(), exchange));
  }

  /** Exchanges a token for one of another database, if that accepts the same name and password. */
  private void switchDatabase(WebExchange exchange) throws HttpException, IOException {
    String database = exchange.json().string("database");
    if (!DatabasePath.isName(database)) {
      throw HttpException.badRequest("'database' must be the name of a database");
    }
    browserTokens.remove(bearerToken(exchange));
    issueToken(exchange, logIn(exchange.account().credentials(), database, exchange));
  }

  private void issueToken(WebExchange exchange, Account account) throws IOException {
    String token = browserTokens.issue(account, System.nanoTime());
    respond(
        exchange, Map.of("token", token, "user", account.user(), "database", account.database()));
  }

  private void logOutBrowser(WebExchange exchange) throws HttpException, IOException {
    browserTokens.remove(bearerToken(exchange));
    respond(exchange, Map.of());
  }

  private void issueTicket(WebExchange exchange) throws IOException {
    respond(exchange, Map.of("ticket", tickets.issue(exchange.account(), System.nanoTime())));
  }

  private static void respond(WebExchange exchange, Map<String, String> fields) throws IOException {
    exchange.respondJson(json -> {
      json.writeStartObject();
      for (Map.Entry<String, String> field : fields.entrySet()) {
        json.writeStringField(field.getKey(), field.getValue());
      }
      json.writeEndObject();
    });
  }

  /** Returns the request's bearer token, or an empty string if there is no Authorization header. */
  private static String bearerToken(WebExchange exchange) throws HttpException {
    String header = exchange.header("Authorization").orElse(BEARER);
    if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      throw HttpException.unauthorized(
          "log in with the header 'Authorization: Bearer user:password'");
    }
    return header.substring(BEARER.length()).strip();
  }

  /**
   * Returns the client's IP address. Behind a proxy, only the last X-Forwarded-For entry is
   * trusted, because the client can forge earlier entries.
   */
  private String clientAddress(WebExchange exchange) {
    if (behindProxy) {
      String chain = exchange.header("X-Forwarded-For").orElse("");
      byte[] last =
          NetUtil.createByteArrayFromIpAddressString(
              chain.substring(chain.lastIndexOf(',') + 1).strip());
      if (last != null) {
        return NetUtil.bytesToIpAddress(last);
      }
    }
    return exchange.connection().peerAddress();
  }

  @Override
  public void expire(long nanoTime) {
    browserTokens.expire(nanoTime);
    tickets.expire(nanoTime);
    accounts.expire(nanoTime);
  }
}
