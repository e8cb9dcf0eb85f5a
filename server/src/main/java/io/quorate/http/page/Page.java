package io.quorate.http.page;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Accepted;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The page that shows the cluster to people. It is plain HTML with modules, and needs nothing from
 * elsewhere.
 */
public final class Page {

  /** Where its files are. */
  public static final String FILES = "/page/";

  private static final String ITSELF = "index.html";

  private static final Map<String, AsciiString> TYPES =
      Map.of(
          "html", AsciiString.cached("text/html; charset=utf-8"),
          "css", AsciiString.cached("text/css; charset=utf-8"),
          "js", AsciiString.cached("text/javascript; charset=utf-8"),
          "svg", AsciiString.cached("image/svg+xml"));

  /** Nothing may come from another host. */
  private static final AsciiString POLICY =
      Response.field(
          AsciiString.cached("content-security-policy"),
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
              + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");

  /** Read when they are first asked for. */
  private static final Map<String, byte[]> READ = new ConcurrentHashMap<>();

  private Page() {}

  /** The page for browsers, which ask for HTML; other programs learn that there is nothing. */
  public static void show(Exchange exchange) {
    boolean reads = exchange.method().equals(HttpMethod.GET) || exchange.isHead();
    if (reads
        && Accepted.prefers(exchange.headers().getAll("accept"), "text/html", "application/json")) {
      exchange.respond(file(ITSELF).with(POLICY));
    } else {
      exchange.refuse(Problem.notFound("there is nothing at /"));
    }
  }

  /** One of its files. */
  public static void showFile(Exchange exchange) {
    String path = exchange.target().path();
    String name = path.substring(FILES.length());
    if (name.matches("[a-z-]+\\.[a-z]+") && Page.class.getResource(name) != null) {
      exchange.respond(file(name));
    } else {
      exchange.refuse(Problem.notFound("there is nothing at " + path));
    }
  }

  private static Response file(String name) {
    AsciiString type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), Response.OCTETS);
    byte[] bytes = READ.computeIfAbsent(name, Page::read);
    return Response.of(HttpResponseStatus.OK, type, Unpooled.wrappedBuffer(bytes));
  }

  private static byte[] read(String name) {
    try (InputStream stream = Page.class.getResourceAsStream(name)) {
      if (stream == null) {
        throw new IllegalStateException("not in the jar: " + name);
      }
      return stream.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
