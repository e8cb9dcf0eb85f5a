package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A read of a JSON document from the leader.
 *
 * @param result converts the final response
 */
record ReadCall<T>(
    CallGroup group, Request request, ResponseShape shape, Function<DecodedResponse, T> result)
    implements Call<T> {
  @Override
  public CallReport.Kind kind() {
    return switch (shape) {
      case BATCH_READ -> CallReport.Kind.BATCH;
      case WRITE_STATUS -> CallReport.Kind.LOOK_UP;
      default -> CallReport.Kind.LIST;
    };
  }

  @Override
  public int bytes() {
    return request.body().length;
  }

  @Override
  public Request request(Attempts attempts) {
    return request;
  }

  @Override
  public @Nullable T onResponse(Response raw, Attempts attempts) {
    DecodedResponse response = shape.decode(raw);
    return attempts.accept(response) ? result.apply(response) : null;
  }
}
