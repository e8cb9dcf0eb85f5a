package io.quorate.http.page;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.command.Resources;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.AcceptHeader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the cluster dashboard: plain HTML and JavaScript modules with no external dependencies.
 * Also serves the OpenAPI description.
 */
public final class Page {

  private static final String INDEX = "index.html";

  private static final Map<String, AsciiString> TYPES =
      Map.of(
          "html", AsciiString.cached("text/html; charset=utf-8"),
          "css", AsciiString.cached("text/css; charset=utf-8"),
          "js", AsciiString.cached("text/javascript; charset=utf-8"),
          "yaml", AsciiString.cached("application/yaml"),
          "svg", AsciiString.cached("image/svg+xml"));

  /** Forbids resources from other hosts. */
  private static final AsciiString POLICY =
      Response.field(
          AsciiString.cached("content-security-policy"),
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
              + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");

  /** File contents, loaded on first request. */
  private static final Map<String, byte[]> CACHE = new ConcurrentHashMap<>();

  private Page() {}

  /** Serves the page to clients that prefer HTML. Other clients get 404. */
  public static void serve(Exchange exchange) {
    boolean isRead =
        exchange.request().method().equals(HttpMethod.GET) || exchange.request().isHead();
    if (isRead
        && AcceptHeader.prefers(
            exchange.request().headers().getAll("accept"), "text/html", "application/json")) {
      exchange.respond(file(INDEX).with(POLICY));
    } else {
      exchange.refuse(Problem.of(ErrorCode.NOT_FOUND, "there is nothing at /"));
    }
  }

  /** Serves one of the page's assets. */
  public static void serveFile(Exchange exchange) {
    String name = exchange.request().subpath();
    if (isAsset(name)) {
      exchange.respond(file(name));
    } else {
      exchange.refuse(
          Problem.of(ErrorCode.NOT_FOUND, "there is nothing at " + Route.PAGE_FILE.path() + name));
    }
  }

  private static boolean isAsset(String name) {
    return name.matches("[a-z-]+\\.[a-z]+") && Page.class.getResource(name) != null;
  }

  /** Serves the OpenAPI description. */
  public static void serveApiDescription(Exchange exchange) {
    exchange.respond(file("/io/quorate/http/openapi.yaml"));
  }

  private static Response file(String name) {
    AsciiString type =
        TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), Response.OCTETS);
    byte[] bytes = CACHE.computeIfAbsent(name, Page::read);
    return Response.of(HttpResponseStatus.OK, type, Unpooled.wrappedBuffer(bytes));
  }

  private static byte[] read(String name) {
    return Resources.text(Page.class, name).getBytes(StandardCharsets.UTF_8);
  }
}
