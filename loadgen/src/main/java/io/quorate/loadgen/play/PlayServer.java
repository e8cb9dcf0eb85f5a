package io.quorate.loadgen.play;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.charts.json.Json;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Threads;
import io.quorate.client.http.Transport;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the page of the playground on loopback. Forwards requests for the cluster to a running
 * node.
 */
final class PlayServer implements AutoCloseable {

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(40);
  private static final int MAX_BODY_BYTES = 2 << 20;
  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  /** The epoch of a leader that was promoted without enough votes. */
  private static final Pattern FORCED =
      Pattern.compile("\"epoch\":(\\d+),\"leader\".*?\"unclean\":true");

  /** The query with which a page names its exercise. */
  private static final Pattern EXERCISE = Pattern.compile("exercise=(?:none|(\\d{1,2}))");

  private final Playground playground;
  private final Supplier<SessionChecker.Verdict> verdict;
  private final PlayReset reset;
  private final SessionLog log = new SessionLog(System::nanoTime);
  private final EventStream figures = new EventStream();
  private final EventStream plays = new EventStream();
  private final ActionDetector actions = new ActionDetector();
  private final FiguresReader figuresReader;
  private final TimelineRecorder timelineRecorder;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> Threads.daemon("page", task));
  private final Transport transport = new Transport(Credentials.NONE);
  private final HttpServer server;

  PlayServer(
      int port, Playground playground, Supplier<SessionChecker.Verdict> verdict, PlayReset reset)
      throws IOException {
    this.playground = playground;
    this.verdict = verdict;
    this.reset = reset;
    this.figuresReader = new FiguresReader(transport, playground::runningNodes, this::onFigures);
    this.timelineRecorder = new TimelineRecorder(transport, this::preferredNode, log);
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(threads);
    server.createContext("/", this::serve);
  }

  void start() {
    threads.execute(figuresReader);
    threads.execute(timelineRecorder);
    server.start();
  }

  private void onFigures(String json) {
    Matcher forced = FORCED.matcher(json);
    boolean promoted = forced.find() && playground.recordForcedPromotion(forced.group(1));
    boolean acted =
        actions.showsAction(Json.parse(json.getBytes(StandardCharsets.UTF_8)), System.nanoTime());
    if (promoted || acted) {
      log.attempts().recordAction();
    }
    log.add("figures", json);
    figures.send(json);
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (isCrossOrigin(exchange.getRequestHeaders())) {
        respond(exchange, FORBIDDEN, "text/plain", "only for the page of this server");
      } else if (path.equals("/")) {
        respond(exchange, OK, TYPES.getOrDefault("html", ""), PageFiles.html());
      } else if (path.startsWith("/page/")) {
        file(exchange, path.substring("/page/".length()));
      } else if (path.equals("/v1/figures")) {
        figures.serve(exchange);
      } else if (path.equals("/play/events")) {
        plays.serve(exchange);
      } else if (path.equals("/play/lab.md")) {
        List<Integer> ports =
            playground.nodes().stream().map(node -> node.url().port()).sorted().toList();
        respond(exchange, OK, "text/markdown; charset=utf-8", PageFiles.labSheet(ports));
      } else if (path.equals("/play/session.html")) {
        exchange
            .getResponseHeaders()
            .set("content-disposition", "attachment; filename=\"quorate-session.html\"");
        respond(exchange, OK, TYPES.getOrDefault("html", ""), log.html(latestEvents()));
      } else if (path.equals("/play/changes")) {
        respond(exchange, OK, "text/plain; charset=utf-8", reset.changes());
      } else if (path.startsWith("/play/")) {
        act(exchange, path.substring("/play/".length()).split("/", -1));
      } else {
        forward(exchange);
      }
    }
  }

  /** A page of another origin must not be able to kill nodes or read their data. */
  private boolean isCrossOrigin(Headers headers) {
    String host = "127.0.0.1:" + server.getAddress().getPort();
    String local = "localhost:" + server.getAddress().getPort();
    String requested = String.valueOf(headers.getFirst("Host"));
    String origin = headers.getFirst("Origin");
    return !(requested.equals(host) || requested.equals(local))
        || (origin != null && !origin.equals("http://" + requested));
  }

  private static void respond(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("content-type", type);
    exchange.getResponseHeaders().set("cache-control", "no-store");
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  private static void file(HttpExchange exchange, String name) throws IOException {
    if (PageFiles.has(name)) {
      String extension = name.substring(name.lastIndexOf('.') + 1);
      respond(exchange, OK, TYPES.getOrDefault(extension, "text/plain"), PageFiles.text(name));
    } else {
      respond(exchange, NOT_FOUND, "text/plain", "there is no such file");
    }
  }

  /**
   * {@code select}, {@code reset}, {@code nodes/NAME/ACTION}, {@code links/ONE/OTHER/cut} or {@code
   * links/ONE/OTHER/mend}, where OTHER may be {@code all}. Each may name the page's exercise in its
   * query, and {@code select} does nothing else.
   */
  private void act(HttpExchange exchange, String[] segments) throws IOException {
    if (!exchange.getRequestMethod().equals("POST")) {
      respond(exchange, BAD_REQUEST, "text/plain", "send a POST");
      return;
    }
    selectExercise(exchange.getRequestURI());
    String problem = "there is nothing here";
    try {
      if (segments.length == 1 && segments[0].equals("select")) {
        problem = "";
      } else if (segments.length == 1 && segments[0].equals("reset")) {
        reset.run(this::beforeReset, log.attempts()::endReset);
        problem = "";
      } else if (segments.length == 3 && segments[0].equals("nodes")) {
        log.attempts().recordAction();
        String rejection = playground.act(segments[1], segments[2]);
        problem = rejection == null ? "" : rejection;
      } else if (segments.length == 4 && segments[0].equals("links")) {
        log.attempts().recordAction();
        playground.link(segments[1], segments[2], segments[3].equals("cut"));
        problem = "";
      }
    } catch (CommandException failure) {
      problem = String.valueOf(failure.getMessage());
    }
    publish();
    respond(exchange, problem.isEmpty() ? OK : BAD_REQUEST, "text/plain", problem);
  }

  private void selectExercise(URI requested) {
    Matcher query = EXERCISE.matcher(String.valueOf(requested.getQuery()));
    if (query.matches()) {
      String number = query.group(1);
      log.attempts()
          .select(number == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(number)));
    }
  }

  /** The pages poll more often than the recorder, so a student may have seen later events. */
  private void beforeReset() {
    publish();
    timelineRecorder.poll();
    log.attempts().beginReset();
  }

  /** What a student may have seen since the recorder's last poll. */
  private Map<String, String> latestEvents() {
    Map<String, String> byKind = new HashMap<>();
    timelineRecorder.latest().ifPresent(json -> byKind.put("events", json));
    byKind.put("play", playEvent());
    return byKind;
  }

  private String playEvent() {
    return PlayEvent.json(playground, verdict.get(), reset.progress());
  }

  /** The node that knows most about the leader, or else any running one. */
  private Optional<NodeUrl> preferredNode() {
    List<NodeUrl> running = playground.runningNodes();
    NodeUrl latest = figuresReader.source();
    return latest != null && running.contains(latest)
        ? Optional.of(latest)
        : running.stream().findFirst();
  }

  /** Forwards a request to a node and streams the response back. */
  private void forward(HttpExchange exchange) throws IOException {
    URI requested = exchange.getRequestURI();
    Optional<NodeUrl> node = preferredNode();
    if (node.isEmpty()) {
      respond(exchange, UNAVAILABLE, "text/plain", "no node is running");
      return;
    }
    Request request =
        Request.of(exchange.getRequestMethod(), requested.toASCIIString())
            .withBody(exchange.getRequestBody().readNBytes(MAX_BODY_BYTES));
    for (String field : List.of("Accept", "Last-Event-ID", "If-Match", "If-None-Match")) {
      String value = exchange.getRequestHeaders().getFirst(field);
      if (value != null) {
        request = request.withHeader(field, value);
      }
    }
    try (StreamedResponse response = transport.stream(node.get(), request, RESPONSE_TIMEOUT)) {
      exchange.getResponseHeaders().set("content-type", response.head().header("content-type"));
      exchange.sendResponseHeaders(response.head().status(), 0);
      copy(response.body(), exchange.getResponseBody());
    }
  }

  private static void copy(InputStream from, OutputStream to) throws IOException {
    byte[] bytes = new byte[8 << 10];
    for (int read = from.read(bytes); read >= 0; read = from.read(bytes)) {
      to.write(bytes, 0, read);
      to.flush();
    }
  }

  /** Publishes the node states and the checker's verdict to all pages. */
  void publish() {
    String json = playEvent();
    log.add("play", json);
    plays.send(json);
  }

  @Override
  public void close() {
    figuresReader.end();
    server.stop(0);
    threads.shutdownNow();
  }
}
