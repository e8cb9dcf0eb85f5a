package io.quorate.http.access;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.access.Credentials;
import io.quorate.access.Login;
import io.quorate.access.Role;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Needs;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentCode;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests whose callers may not send them. Says which role is missing, and never whether a
 * key exists. Any loop.
 */
public final class Guard {

  /** Browsers ask for name and password after the first, and send the token as password. */
  private static final AsciiString CHALLENGES =
      Response.field(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=\"quorate\", charset=\"UTF-8\"")
          .concat(Response.field(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"quorate\""));

  private final boolean open;
  private final AllowedOrigins origins;
  private final WrongTokens wrongTokens = new WrongTokens();

  public Guard(Credentials credentials, AllowedOrigins origins) {
    this.open = credentials.areNone();
    this.origins = origins;
  }

  /**
   * Whether it has refused the request, whose answer may come later.
   *
   * @param bodyFollows whether the body is still to come
   */
  public boolean refuses(Exchange exchange, boolean bodyFollows) {
    if (open) {
      return false;
    }
    Needs needs = exchange.match().needs();
    Response refusal = refusal(exchange, needs);
    long waitMillis = exchange.login().equals(Login.UNKNOWN) ? wrongTokens.note(exchange) : 0;
    if (refusal == null) {
      if (needs == Needs.ADMIN) {
        exchange.audit();
      }
      return false;
    }
    if (exchange.login().isKnown() && needs.role() == Role.ADMIN) {
      exchange.audit();
    }
    Response whole = bodyFollows ? refusal.closing() : refusal;
    if (waitMillis == 0) {
      exchange.respond(whole);
    } else {
      exchange.loop().schedule(() -> exchange.respond(whole), waitMillis, TimeUnit.MILLISECONDS);
    }
    return true;
  }

  private @Nullable Response refusal(Exchange exchange, Needs needs) {
    if (exchange.caller().mustEncrypt()) {
      return isHealthCheck(exchange) ? null : plain(exchange);
    }
    Login login = exchange.login();
    if (needs == Needs.NODE && !login.node()) {
      String missing = "this needs a certificate of a node, or the cluster's token";
      return login.isKnown()
          ? forbidden(exchange, missing + ", and " + login.name() + " has a token of a client")
          : strange(exchange, missing);
    }
    if (needs != Needs.NODE && login.role().compareTo(needs.role()) < 0) {
      String missing = "this needs the role " + needs.role().word();
      return login.isKnown()
          ? forbidden(exchange, missing + ", and " + login.name() + " has " + login.role().word())
          : strange(exchange, missing);
    }
    if (login.isBound() && !isCovered(exchange, needs, login)) {
      return outside(exchange);
    }
    return isOfStrangePage(exchange)
        ? forbidden(exchange, "ALLOWED_ORIGINS of this node does not have the origin of this page")
        : null;
  }

  /** The health check of the image, which speaks no TLS. */
  private static boolean isHealthCheck(Exchange exchange) {
    String path = exchange.target().path();
    return (path.equals(Paths.LIVE) || path.equals(Paths.READY)) && exchange.caller().isLocal();
  }

  private static Response plain(Exchange exchange) {
    return exchange
        .refusal(
            Problem.of(
                    HttpResponseStatus.UPGRADE_REQUIRED,
                    "this port takes HTTPS only: begin the URL with https://")
                .header(HttpHeaderNames.UPGRADE, "TLS/1.3"))
        .closing();
  }

  private static Response strange(Exchange exchange, String needed) {
    String why =
        exchange.login().equals(Login.UNKNOWN)
            ? "this node does not know the token"
            : "there is no token";
    return exchange
        .refusal(Problem.of(HttpResponseStatus.UNAUTHORIZED, needed + ", and " + why))
        .with(CHALLENGES);
  }

  private static Response forbidden(Exchange exchange, String why) {
    return exchange.refusal(Problem.of(HttpResponseStatus.FORBIDDEN, why));
  }

  /** The refusal of a request for keys beyond those to which its token is bound. */
  public static Response outside(Exchange exchange) {
    Login login = exchange.login();
    return forbidden(
        exchange,
        login.name()
            + " may only use keys that begin with "
            + PercentCode.shown(login.prefix().toString()));
  }

  private static boolean isCovered(Exchange exchange, Needs needs, Login login) {
    return switch (needs.keys()) {
      case NONE, FOUND -> true;
      case ALL -> false;
      case IN_PATH -> login.covers(exchange.key(new Faults()));
      case IN_QUERY -> login.covers(Parameters.bound(exchange.query(), "prefix", new Faults()));
    };
  }

  /**
   * Whether a page of an origin that may not use this node asks for a change. A browser adds the
   * name and password of its user to such a request, whoever made the page.
   */
  private boolean isOfStrangePage(Exchange exchange) {
    String origin = exchange.isWrite() ? exchange.headers().get(HttpHeaderNames.ORIGIN) : null;
    if (origin == null
        || (origins.allow(exchange) && (origins.trust(exchange) || !hasPassword(exchange)))) {
      return false;
    }
    String host = exchange.headers().get(HttpHeaderNames.HOST, "").toLowerCase(Locale.ROOT);
    return !origin.toLowerCase(Locale.ROOT).endsWith("://" + host);
  }

  private static boolean hasPassword(Exchange exchange) {
    return exchange.authorizations().stream()
        .anyMatch(value -> value.regionMatches(true, 0, "Basic", 0, "Basic".length()));
  }

  /** Whether the caller may see how the node and its cluster are. */
  public static boolean mayKnow(Exchange exchange) {
    return exchange.login().role().compareTo(Needs.METRICS.role()) >= 0;
  }
}
