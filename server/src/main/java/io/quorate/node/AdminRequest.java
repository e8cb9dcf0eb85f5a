package io.quorate.node;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.access.TlsFailure;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.command.TimeoutOption;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.http.text.Parameters;
import io.quorate.node.config.OneLine;
import io.quorate.replication.api.HttpUrl;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/** An HTTP request from the command line to a running node. */
final class AdminRequest {

  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  /** A little longer than the longest timeout that a request can have. */
  private static final int RESPONSE_TIMEOUT_MILLIS = 3_610_000;

  private static final int OK = 200;
  private static final int TEMPORARY_REDIRECT = 307;
  private static final int PERMANENT_REDIRECT = 308;
  private static final int MAX_REDIRECTS = 5;
  private static final int BAD_REQUEST = 400;
  private static final int MAX_PRINTED_CHARS = 200;

  private record Response(int status, String body) {}

  private final String url;
  private final StringBuilder target;

  AdminRequest(String url, String path) {
    this.url = url;
    this.target = new StringBuilder(path);
  }

  /** Adds a query parameter. */
  AdminRequest with(String name, String value) {
    target.append(target.indexOf("?") < 0 ? '?' : '&').append(name).append('=');
    target.append(URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20"));
    return this;
  }

  /** Adds the timeout, if there is one. */
  AdminRequest timeout(TimeoutOption timeout) throws CommandException {
    return timeout.isGiven() ? with("timeout", Durations.format(timeout.get())) : this;
  }

  /**
   * Sends the request, follows redirects to the leader, and prints the response in one line.
   *
   * @param label the name of the URL argument, for error messages
   * @param access the credentials to present to the node
   * @return the exit status: 0 on success, 1 if refused or without a response, 2 for invalid input
   */
  int post(String label, ClusterOptions access, Terminal terminal) throws CommandException {
    return send("POST", label, access, terminal);
  }

  /** Like {@link #post}, for a GET request. */
  int get(String label, ClusterOptions access, Terminal terminal) throws CommandException {
    return send("GET", label, access, terminal);
  }

  private int send(String method, String label, ClusterOptions access, Terminal terminal)
      throws CommandException {
    Optional<HttpUrl> node = HttpUrl.parse(url);
    if (node.isEmpty()) {
      terminal
          .err()
          .println(
              label + ": got \"" + OneLine.of(url) + "\"; takes a URL such as http://host:8080");
      return ExitStatus.BAD_USAGE;
    }
    try {
      CommandCredentials credentials = access.credentials(terminal);
      return print(
          execute(method, new URL(node.get() + target.toString()), credentials), method, terminal);
    } catch (SSLException failed) {
      terminal
          .err()
          .println(
              url
                  + ": "
                  + TlsFailure.of(failed).getMessage()
                  + "; --ca takes the CA of the node's certificate");
      return ExitStatus.FAILED;
    } catch (IOException failed) {
      String reason = failed.getMessage();
      terminal
          .err()
          .println(
              url
                  + " does not respond"
                  + (reason == null || reason.isBlank() ? "" : ": " + reason));
      return ExitStatus.FAILED;
    }
  }

  /** Sends the request, follows redirects, and returns the final response. */
  private static Response execute(String method, URL first, CommandCredentials credentials)
      throws IOException {
    // If a response is lost, only the operator can decide whether to send the request again.
    System.setProperty("sun.net.http.retryPost", "false");
    URL to = first;
    for (int redirects = 0; ; redirects++) {
      HttpURLConnection connection = send(method, to, credentials);
      int status = connection.getResponseCode();
      String location = connection.getHeaderField("Location");
      if ((status != TEMPORARY_REDIRECT && status != PERMANENT_REDIRECT)
          || location == null
          || redirects == MAX_REDIRECTS) {
        return new Response(status, body(connection, status));
      }
      to = new URL(to, location);
    }
  }

  /**
   * Uses Java's older client, because {@link java.net.http.HttpClient} rejects host names with an
   * underscore.
   */
  private static HttpURLConnection send(String method, URL to, CommandCredentials credentials)
      throws IOException {
    HttpURLConnection connection = (HttpURLConnection) to.openConnection();
    if (connection instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(credentials.sockets());
    }
    if (!credentials.token().isEmpty()) {
      connection.setRequestProperty("Authorization", "Bearer " + credentials.token());
    }
    connection.setRequestMethod(method);
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
    connection.setReadTimeout(RESPONSE_TIMEOUT_MILLIS);
    if (method.equals("POST")) {
      connection.setDoOutput(true);
      connection.getOutputStream().close();
    }
    return connection;
  }

  private static String body(HttpURLConnection connection, int status) throws IOException {
    try (InputStream body =
        status < BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream()) {
      return body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private int print(Response response, String method, Terminal terminal) {
    String body = response.body();
    Map<String, String> fields = fields(body);
    // Every administrative result names its epoch.
    if (response.status() == OK && Parameters.number(fields.getOrDefault("epoch", "")) >= 0) {
      terminal.printer().println(body);
      return 0;
    }
    boolean changes = method.equals("POST");
    if (response.status() != OK
        && fields.containsKey("detail")
        && (!changes || fields.containsKey("outcome"))) {
      terminal.err().println(fields.get("detail"));
      return response.status() == BAD_REQUEST ? ExitStatus.BAD_USAGE : ExitStatus.FAILED;
    }
    String excerpt =
        body.substring(0, Math.min(MAX_PRINTED_CHARS, body.length()))
            .replaceAll("[\\s\\p{Cntrl}]+", " ");
    terminal
        .err()
        .println(
            url
                + " responded with status "
                + response.status()
                + ": "
                + excerpt
                + "; that is not a node's response"
                + (changes ? ", so the outcome is unknown" : "")
                + ": check the URL and any proxy");
    return ExitStatus.FAILED;
  }

  /** The top-level fields of a JSON object, as text; none if the body is anything else. */
  private static Map<String, String> fields(String body) {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser json = new JsonFactory().createParser(body)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        return Map.of();
      }
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        fields.put(name, json.getText());
        json.skipChildren();
      }
      return json.nextToken() == null ? fields : Map.of();
    } catch (IOException notJson) {
      return Map.of();
    }
  }
}
