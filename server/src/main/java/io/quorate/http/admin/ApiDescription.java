package io.quorate.http.admin;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Serves the OpenAPI description, from which clients and tests can be generated. */
public final class ApiDescription {

  private static final AsciiString YAML = AsciiString.cached("application/yaml");
  private static final byte[] TEXT = read("/io/quorate/http/openapi.yaml");

  private ApiDescription() {}

  public static void serve(Exchange exchange) {
    exchange.respond(Response.of(HttpResponseStatus.OK, YAML, Unpooled.wrappedBuffer(TEXT)));
  }

  private static byte[] read(String resource) {
    try (InputStream stream = ApiDescription.class.getResourceAsStream(resource)) {
      return Objects.requireNonNull(stream, resource).readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
