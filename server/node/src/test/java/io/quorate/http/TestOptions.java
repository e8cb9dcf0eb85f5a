package io.quorate.http;

import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Bodies;
import io.quorate.http.exchange.HttpOptions.Load;

/** Options that differ from the defaults in what a test is about. */
public final class TestOptions {

  private TestOptions() {}

  public static HttpOptions withMaxValueBytes(int bytes) {
    return HttpOptions.DEFAULT.with(Bodies.DEFAULT.withMaxValueBytes(bytes));
  }

  public static HttpOptions withBodies(int maxValueBytes, long maxReceivedBytes) {
    return HttpOptions.DEFAULT.with(
        Bodies.DEFAULT.withMaxValueBytes(maxValueBytes).withMaxReceivedBytes(maxReceivedBytes));
  }

  public static HttpOptions withTestRoutes() {
    return HttpOptions.DEFAULT.withFaultInjection(true);
  }

  public static HttpOptions withMaxConnections(int count) {
    return HttpOptions.DEFAULT.with(Load.DEFAULT.withMaxConnections(count));
  }

  public static HttpOptions withMaxPipelinedRequests(int count) {
    return HttpOptions.DEFAULT.with(Load.DEFAULT.withMaxPipelinedRequests(count));
  }
}
