package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.text.QueryParameter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds out which parameters a route parses: it refuses those if they occur twice. */
final class RouteParametersTest {

  static Stream<Route> routesWithParameters() {
    return Stream.of(Route.values()).filter(route -> !route.parameters().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("routesWithParameters")
  void routeParsesTheParametersThatItDeclares(Route route) {
    List<String> parsed =
        Stream.of(QueryParameter.values())
            .filter(parameter -> isParsed(route, parameter))
            .map(QueryParameter::text)
            .toList();
    assertThat(parsed).containsExactlyInAnyOrderElementsOf(expected(route));
  }

  private static List<String> expected(Route route) {
    return switch (route) {
      // These parse the parameters of a PUT, in order to refuse those that do not apply.
      case RENEW_KEY, DELETE_KEY -> Route.PUT_KEY.parameters();
      // The timeout limits forwarding, which a leader does not need.
      case STATUS, SNAPSHOT, CHANGE_CONFIG ->
          route.parameters().stream().filter(name -> !name.equals("timeout")).toList();
      default -> route.parameters();
    };
  }

  private static boolean isParsed(Route route, QueryParameter parameter) {
    String path = route.isPrefix() ? route.path() + "k" : route.path();
    String query = parameter + "=1&" + parameter + "=1" + prerequisite(route, parameter);
    Wire wire = new Wire(new TestLeader(1));
    wire.send(Wire.request(route.methods().get(0).name(), path + "?" + query, body(route)));
    String received = new String(wire.received(), StandardCharsets.UTF_8);
    wire.channel.finishAndReleaseAll();
    return received.contains('"' + parameter.text() + " occurs more than once");
  }

  /** What else the query needs, so that the route gets to the parameter. */
  private static String prerequisite(Route route, QueryParameter parameter) {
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

  private static String body(Route route) {
    return switch (route) {
      case BATCH, WRITE_LIST -> "[{\"op\":\"put\",\"key\":\"k\",\"value\":\"v\"}]";
      case WATCH_LIST -> "{\"keys\":[\"k\"]}";
      default -> "";
    };
  }
}
