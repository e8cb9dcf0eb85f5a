package io.quorate.http.keys.batch;

import org.jspecify.annotations.Nullable;

/** The field {@code op} of an item, and which other fields go with it. */
enum ItemOp {
  PUT,
  DELETE,
  ADD,
  GET,
  CHECK;

  /** Returns null for an unknown name. */
  static @Nullable ItemOp named(String name) {
    return switch (name) {
      case "put" -> PUT;
      case "delete" -> DELETE;
      case "add" -> ADD;
      case "get" -> GET;
      case "check" -> CHECK;
      default -> null;
    };
  }

  /** The name as the subject of a message. */
  String withArticle() {
    return switch (this) {
      case PUT -> "a put";
      case DELETE -> "a delete";
      case ADD -> "an add";
      case GET -> "a get";
      case CHECK -> "a check";
    };
  }

  boolean takesValue() {
    return switch (this) {
      case PUT -> true;
      case DELETE, ADD, GET, CHECK -> false;
    };
  }

  /** Whether the item takes {@code ttl}, {@code grace} and {@code lease}. */
  boolean takesExpiry() {
    return switch (this) {
      case PUT, ADD -> true;
      case DELETE, GET, CHECK -> false;
    };
  }

  /** Whether the item takes {@code amount} and {@code ttl_if_new}. */
  boolean takesAmount() {
    return switch (this) {
      case ADD -> true;
      case PUT, DELETE, GET, CHECK -> false;
    };
  }
}
