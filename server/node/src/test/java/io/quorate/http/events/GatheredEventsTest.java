package io.quorate.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.access.Credentials;
import io.quorate.client.http.JsonObject;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.NodeHistory;
import io.quorate.events.RecordedEvent;
import io.quorate.http.Loopback;
import io.quorate.http.TestFollower;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Response;
import io.quorate.http.forward.ReportRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node gathers events from members that the test plays. */
final class GatheredEventsTest {
  private final Loopback loopback = new Loopback();
  private final TestFollower node = new TestFollower();
  private final int port =
      loopback.serve(
          Loopback.forwardingServer(HttpOptions.DEFAULT, Credentials.UNSECURED, false), node);
  private final List<HttpServer> members = new ArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    members.forEach(member -> member.stop(0));
    loopback.close();
  }

  private HttpServer addMember(int status, String body) throws IOException {
    HttpServer member =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    member.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().set(Response.NODE_MARK, "true");
          if (exchange.getRequestURI().getPath().equals("/v1/status")) {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
            return;
          }
          requests.add(
              exchange.getRequestURI()
                  + " "
                  + exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(status, 0);
          try (OutputStream out = exchange.getResponseBody()) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    member.start();
    members.add(member);
    node.node.members.add(member.getAddress().getPort());
    return member;
  }

  private JsonObject events(String query) throws IOException {
    return JsonObject.parse(request(query));
  }

  private byte[] request(String query) throws IOException {
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(
          socket,
          Wire.request(
              "GET", "/v1/events?" + query, "", "Connection: close", "Authorization: Bearer mine"));
      return Loopback.untilClosed(socket).get(0).body();
    }
  }

  private static List<String> column(JsonObject response, String list, String name) {
    return response.getObjects(list).stream().map(row -> row.getString(name, "")).toList();
  }

  private static String report(long nowMillis, String... events) {
    return ("{'now_ms':"
            + nowMillis
            + ",'nodes':[{'id':'b','started_ms':0}],'events':["
            + String.join(",", events)
            + "]}")
        .replace('\'', '"');
  }

  private static String event(String kind, long millis, String revision) {
    return String.format(
        Locale.ROOT,
        "{'id':'%2$d','node':'b','kind':'%1$s','warning':false,'text':'','count':1,'time_ms':%2$d,'last_time_ms':%2$d,'revision':'%3$s'}",
        kind,
        millis,
        revision);
  }

  @Test
  void eachMemberThatDoesNotReportHasItsState() throws IOException {
    addMember(404, "{}");
    addMember(401, "{\"detail\":\"no such token\"}");
    addMember(200, "<html>");
    addMember(200, " ".repeat(3 << 20));
    addMember(200, report(0, "{}"));
    JsonObject response = events("");
    assertThat(column(response, "nodes", "state"))
        .containsExactly("ok", "refused", "refused", "unreachable", "refused", "refused");
    assertThat(column(response, "nodes", "reason"))
        .contains(
            "no such token",
            "its report is too large; lower the limit",
            "its report is malformed: the field id is missing or invalid");
  }

  @Test
  void memberGetsTheClientsTokenAndKeepsItsNameWhenItIsDown() throws IOException {
    HttpServer member = addMember(200, report(0));
    events("key=a%26b&since=1s&limit=3");
    events("local=true");
    assertThat(requests)
        .containsExactly("/v1/events?local=true&since=1000ms&key=a%26b&limit=3 Bearer mine");
    member.stop(0);
    JsonObject response = events("");
    assertThat(column(response, "nodes", "id")).containsExactly("n0", "b");
    assertThat(column(response, "nodes", "state")).containsExactly("ok", "unreachable");
  }

  @Test
  @Tag("slow")
  void frozenMemberTimesOut() throws IOException {
    try (ServerSocket frozen = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      node.node.members.add(frozen.getLocalPort());
      assertThat(column(events(""), "nodes", "reason"))
          .containsExactly("", ReportRequest.TIMED_OUT);
    }
  }

  @Test
  void eventsAreOrderedAlthoughAMembersClockIsDecadesBehind() throws IOException {
    var own =
        RecordedEvent.once(
            "1",
            "n0",
            Event.of(EventKind.STARTED, "started"),
            System.currentTimeMillis() - 300_000);
    node.node.history = new NodeHistory("n0", 0, List.of(own), List.of(), List.of());
    addMember(200, report(600_000, event("earlier", 0, ""), event("later", 590_000, "")));
    assertThat(column(events(""), "events", "kind")).containsExactly("earlier", "started", "later");
    assertThat(column(events("since=2m"), "events", "kind")).containsExactly("later");
    JsonObject newest = events("limit=2");
    assertThat(column(newest, "events", "kind")).containsExactly("started", "later");
    assertThat(newest.getBoolean("truncated", false)).isTrue();
  }

  @Test
  void auditedWritesAreOrderedByRevisionWhateverTheirTimes() throws IOException {
    addMember(200, report(9, event("write", 1, "1.10"), event("write", 2, "1.9")));
    assertThat(column(events("key=k"), "events", "revision")).containsExactly("1.9", "1.10");
  }

  @Test
  void memberThatDoesNotAuditTheKeyHasReported() throws IOException {
    String ownResponse = new String(request("key=k&local=true"), StandardCharsets.UTF_8);
    addMember(200, ownResponse);
    JsonObject response = events("key=k");
    assertThat(column(response, "nodes", "state")).containsExactly("ok", "ok");
    assertThat(response.getObjects("nodes")).noneMatch(each -> each.requireBoolean("audited"));
    assertThat(response.has("complete_since_ms")).isFalse();
  }

  @Test
  void badParametersAreExplained() throws IOException {
    assertThat(events("since=10").getString("detail")).contains("with its unit");
    assertThat(events("limit=0").getString("detail")).contains("1 to 1000");
    assertThat(events("key=").getString("detail")).contains("key is empty");
    assertThat(events("key=a&prefix=b").getString("detail")).contains("exclude each other");
    assertThat(events("key=a&timeline=true").getString("detail")).contains("no timeline");
  }
}
