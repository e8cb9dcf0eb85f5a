package io.quorate.client.http;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** A response whose body is still arriving. */
public final class StreamedResponse implements Closeable {
  private final int status;
  private final Map<String, String> headers;
  private final InputStream body;
  private final Connection connection;

  StreamedResponse(
      int status, Map<String, String> headers, InputStream body, Connection connection) {
    this.status = status;
    this.headers = headers;
    this.body = body;
    this.connection = connection;
  }

  /** The status and the headers, with an empty body. */
  public Response head() {
    return new Response(status, headers, new byte[0]);
  }

  /** The body. Close this response, not the stream, which would first read the rest. */
  public InputStream body() {
    return body;
  }

  /** Reads the rest of the response. */
  public Response readAll() throws IOException {
    return new Response(status, headers, body.readAllBytes());
  }

  /** Closes the connection. Any thread may call this, to end a blocked read. */
  @Override
  public void close() {
    connection.close();
  }
}
