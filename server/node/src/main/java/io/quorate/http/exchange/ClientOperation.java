package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.activity.Subject;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The requests for keys, as the activity report names them. */
enum ClientOperation {
  GET,
  LIST,
  WATCH,
  PUT,
  DELETE,
  RENEW,
  DELETE_PREFIX,
  BATCH,
  WRITES;

  private final String label = name().toLowerCase(Locale.ROOT);

  String label() {
    return label;
  }

  /** Returns null for any other request. Allocates nothing for a fast-path request of one key. */
  static @Nullable ClientOperation of(Exchange exchange) {
    String path = exchange.routePath();
    HttpMethod method = exchange.method();
    if (path.startsWith(Paths.KEYS)) {
      return switch (method.name()) {
        case "GET", "HEAD" -> GET;
        case "PUT" -> PUT;
        case "DELETE" -> DELETE;
        case "PATCH" -> RENEW;
        default -> null;
      };
    }
    return switch (path) {
      case Paths.KEY_LIST -> method.equals(HttpMethod.DELETE) ? DELETE_PREFIX : LIST;
      case Paths.BATCH -> BATCH;
      case Paths.WRITE_LIST -> WRITES;
      case Paths.WATCH -> WATCH;
      default -> null;
    };
  }

  /** Returns the key or prefix in the request's target; null if there is no valid one. */
  @Nullable Subject subject(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    Subject subject =
        switch (this) {
          case GET, PUT, DELETE, RENEW -> new Subject(exchange.key(errors), /* prefix= */ false);
          case LIST, DELETE_PREFIX ->
              new Subject(
                  Parameters.keyOrPrefix(exchange.query(), QueryParameter.PREFIX, errors),
                  /* prefix= */ true);
          case WATCH, BATCH, WRITES -> null;
        };
    return errors.any() ? null : subject;
  }
}
