package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.text.QueryParameter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Finds out which parameters a route parses: it refuses those if they occur twice. */
final class RouteParametersTest {

  @ParameterizedTest
  @EnumSource
  void routeParsesTheParametersThatItDeclares(RouteParameters route) {
    List<String> parsed =
        Stream.of(QueryParameter.values())
            .filter(parameter -> isParsed(route, parameter))
            .map(QueryParameter::text)
            .toList();
    assertThat(parsed).containsExactlyInAnyOrderElementsOf(expected(route));
  }

  private static List<String> expected(RouteParameters route) {
    return switch (route) {
      // These parse the parameters of a PUT, in order to refuse those that do not apply.
      case RENEW_KEY, DELETE_KEY -> RouteParameters.PUT_KEY.names();
      // The timeout limits forwarding, which a leader does not need.
      case STATUS, SNAPSHOT, CHANGE_CONFIG ->
          route.names().stream().filter(name -> !name.equals("timeout")).toList();
      default -> route.names();
    };
  }

  private static boolean isParsed(RouteParameters route, QueryParameter parameter) {
    String path = route.path().endsWith("/") ? route.path() + "k" : route.path();
    String query = parameter + "=1&" + parameter + "=1" + prerequisite(route, parameter);
    Wire wire = new Wire(new TestLeader(1));
    wire.send(Wire.request(route.method().name(), path + "?" + query, body(route)));
    String received = new String(wire.received(), StandardCharsets.UTF_8);
    wire.channel.finishAndReleaseAll();
    return received.contains('"' + parameter.text() + " occurs more than once");
  }

  /** What else the query needs, so that the route gets to the parameter. */
  private static String prerequisite(RouteParameters route, QueryParameter parameter) {
    String forRoute =
        switch (route) {
          case RENEW_KEY -> "&ttl=1s";
          case LIST_KEYS -> "&min_version=1.1";
          case SWITCHOVER -> "&to=f0";
          default -> "";
        };
    boolean needsWait = parameter == QueryParameter.POLL || parameter == QueryParameter.TICKET;
    return needsWait ? forRoute + "&wait=1s" : forRoute;
  }

  private static String body(RouteParameters route) {
    return switch (route) {
      case BATCH, WRITE_LIST -> "[{\"op\":\"put\",\"key\":\"k\",\"value\":\"v\"}]";
      case WATCH_LIST -> "{\"keys\":[\"k\"]}";
      default -> "";
    };
  }
}
