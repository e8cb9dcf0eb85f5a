package io.quorate.http.access;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.quorate.access.Credentials;
import io.quorate.access.Login;
import io.quorate.access.Role;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes requests. A rejection names the missing role and never reveals whether a key exists.
 * Thread-safe.
 */
public final class AccessControl {

  private static final AsciiString BEARER_CHALLENGE =
      Response.field(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"quorate\"");

  /** The Basic challenge makes browsers prompt for a login; the password is the token. */
  private static final AsciiString CHALLENGES =
      Response.field(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=\"quorate\", charset=\"UTF-8\"")
          .concat(BEARER_CHALLENGE);

  private static final String LOST_IN_REDIRECT =
      "; most HTTP clients drop it when a follower redirects them, so call the leader directly, or"
          + " add the header Follower-Writes: forward";

  private static final String MISDIRECTED =
      "a node of another cluster responds at the leader's NODE_URL; start the leader there, correct"
          + " that URL, or promote another node";

  private final boolean unauthenticated;
  private final boolean hasClientTokens;
  private final BrowserPolicy browsers;
  private final HostPolicy hosts;
  private final AuthFailureThrottle throttle = new AuthFailureThrottle();
  private volatile Supplier<@Nullable String> clusterId = () -> null;

  public AccessControl(Credentials credentials, AllowedOrigins origins) {
    this.unauthenticated = credentials.isUnsecured();
    this.hasClientTokens = credentials.authenticatesClients();
    this.browsers = new BrowserPolicy(origins);
    this.hosts = new HostPolicy(origins, PortForwarders.ofThisMachine());
  }

  /** Must be called before the first request of each connection. */
  public void onConnected(Caller caller) {
    if (!hasClientTokens) {
      hosts.onConnected(caller);
    }
  }

  /**
   * Names this cluster in the 401 for a status. A client sends its token to a URL that another node
   * has reported only after that, because the URL may lead to a node of another cluster.
   */
  public void identifyCluster(Supplier<@Nullable String> id) {
    clusterId = id;
  }

  /**
   * Rejects the request if it is not authorized. The rejection may be sent after a delay.
   *
   * @param bodyFollows whether the body has yet to arrive
   * @return whether the request was rejected
   */
  public boolean refuses(Exchange exchange, boolean bodyFollows) {
    String foreignPage = hasClientTokens ? null : refusalWithoutTokens(exchange);
    if (foreignPage != null) {
      Response forbidden = forbidden(exchange, foreignPage);
      exchange.respond(bodyFollows ? forbidden.closing() : forbidden);
      return true;
    }
    if (isForAnotherCluster(exchange)) {
      Response misdirected = exchange.refusal(Problem.of(ErrorCode.NOT_LEADING, MISDIRECTED));
      exchange.respond(bodyFollows ? misdirected.closing() : misdirected);
      return true;
    }
    Permission needs = exchange.match().permission();
    if (unauthenticated) {
      if (needs == Permission.WRITE_KEYS) {
        exchange.audit();
      }
      return false;
    }
    Response refusal = refusal(exchange, needs);
    long delayMillis =
        exchange.request().login().equals(Login.UNKNOWN) ? throttle.recordFailure(exchange) : 0;
    if (refusal == null) {
      if (needs == Permission.ADMIN || needs == Permission.WRITE_KEYS) {
        exchange.audit();
      }
      return false;
    }
    if (exchange.request().login().isAuthenticated() && needs.role() == Role.ADMIN) {
      exchange.audit();
    }
    Response response = bodyFollows ? refusal.closing() : refusal;
    if (delayMillis == 0) {
      exchange.respond(response);
    } else {
      exchange
          .loop()
          .schedule(() -> exchange.respond(response), delayMillis, TimeUnit.MILLISECONDS);
    }
    return true;
  }

  /**
   * Whether a follower of another cluster has forwarded the request, because this node has its
   * leader's address. Serving it would confirm a write that the client's cluster never gets.
   */
  private boolean isForAnotherCluster(Exchange exchange) {
    String sender = exchange.request().cluster();
    if (sender == null || exchange.request().isPeerRequest()) {
      return false;
    }
    String own = clusterId.get();
    return own != null && !own.equals(sender);
  }

  private @Nullable String refusalWithoutTokens(Exchange exchange) {
    String foreignHost = hosts.refusal(exchange);
    return foreignHost == null ? browsers.refusalWithoutTokens(exchange) : foreignHost;
  }

  private @Nullable Response refusal(Exchange exchange, Permission needs) {
    if (exchange.caller().mustEncrypt()) {
      return isHealthCheck(exchange) ? null : upgradeRequired(exchange);
    }
    Login login = exchange.request().login();
    if (needs == Permission.NODE && !login.node()) {
      String missing = "this needs a node certificate or the cluster token";
      return login.isAuthenticated()
          ? forbidden(exchange, missing + ", and " + login.name() + " has a client token")
          : unauthorized(exchange, missing, "", null);
    }
    if (needs != Permission.NODE && lacks(login, needs.role())) {
      boolean isStatus = exchange.request().route() == Route.STATUS;
      return refusalOfRole(exchange, needs.role(), isStatus ? clusterId.get() : null);
    }
    if (login.isRestrictedToPrefix() && !isCovered(exchange, needs, login)) {
      return outsidePrefix(exchange);
    }
    String foreignPage = hasClientTokens ? browsers.refusalWithTokens(exchange) : null;
    return foreignPage == null ? null : forbidden(exchange, foreignPage);
  }

  /** Returns the rejection of a caller who lacks this role; else null. */
  public static @Nullable Response missingRole(Exchange exchange, Role role) {
    return lacks(exchange.request().login(), role) ? refusalOfRole(exchange, role, null) : null;
  }

  private static boolean lacks(Login login, Role role) {
    return login.role().compareTo(role) < 0;
  }

  private static Response refusalOfRole(Exchange exchange, Role role, @Nullable String cluster) {
    Login login = exchange.request().login();
    String missing = "this needs the role " + role.label();
    return login.isAuthenticated()
        ? forbidden(exchange, missing + ", and " + login.name() + " has " + login.role().label())
        : unauthorized(exchange, missing, LOST_IN_REDIRECT, cluster);
  }

  /** Whether this is the container image's health check, which does not use TLS. */
  private static boolean isHealthCheck(Exchange exchange) {
    Route route = exchange.request().route();
    return (route == Route.LIVE || route == Route.READY) && exchange.caller().isLocal();
  }

  private static Response upgradeRequired(Exchange exchange) {
    return exchange
        .refusal(
            Problem.of(
                    ErrorCode.TLS_REQUIRED,
                    "this port takes HTTPS only: begin the URL with https://")
                .header(HttpHeaderNames.UPGRADE, "TLS/1.3"))
        .closing();
  }

  private static Response unauthorized(
      Exchange exchange, String needed, String adviceWithoutToken, @Nullable String cluster) {
    String reason =
        exchange.request().login().equals(Login.UNKNOWN)
            ? "this node does not know the token"
            : "there is no token" + adviceWithoutToken;
    Problem problem = Problem.of(ErrorCode.UNAUTHENTICATED, needed + ", and " + reason);
    return exchange
        .refusal(cluster == null ? problem : problem.text("cluster_id", cluster))
        .with(hasBearerToken(exchange) ? BEARER_CHALLENGE : CHALLENGES);
  }

  /** A login prompt would hide the 401 from a script that can replace its token. */
  private static boolean hasBearerToken(Exchange exchange) {
    return exchange.request().authorizations().stream()
        .anyMatch(value -> value.regionMatches(true, 0, "Bearer", 0, "Bearer".length()));
  }

  private static Response forbidden(Exchange exchange, String reason) {
    return exchange.refusal(Problem.of(ErrorCode.FORBIDDEN, reason));
  }

  /** Returns the 403 for a request outside the key prefix of its token. */
  public static Response outsidePrefix(Exchange exchange) {
    Login login = exchange.request().login();
    return forbidden(
        exchange,
        login.name()
            + " may only use keys that begin with "
            + PercentEncoding.excerpt(login.prefix().toString()));
  }

  private static boolean isCovered(Exchange exchange, Permission needs, Login login) {
    return switch (needs.keys()) {
      case NONE, FOUND -> true;
      case ALL -> false;
      case IN_PATH -> login.covers(exchange.request().key(new ValidationErrors()));
      case IN_QUERY ->
          login.covers(
              Parameters.keyOrPrefix(
                  exchange.request().query(), QueryParameter.PREFIX, new ValidationErrors()));
    };
  }

  /** Whether the caller may see the status of the node and its cluster. */
  public static boolean maySeeStatus(Exchange exchange) {
    return exchange.request().login().role().compareTo(Permission.METRICS.role()) >= 0;
  }
}
