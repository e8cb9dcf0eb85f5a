package io.quorate.node.config;

import io.quorate.cluster.HttpUrl;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses environment variables. An unset or empty variable has its default value. */
public final class Environment {

  /** What to give instead of a path that {@link #isUnexpanded}. */
  public static final String EXPANDED_PATH =
      "a path without quotes or a leading ~, which only a shell removes";

  private static final BigDecimal NANOS_PER_MILLI = BigDecimal.valueOf(1_000_000);

  private static final long MIN_BYTES = 1024;
  private static final long MAX_BYTES = 1L << 40;

  private final Map<String, String> values;

  public Environment(Map<String, String> values) {
    this.values = values;
  }

  public Optional<String> get(Variable variable) {
    return Optional.ofNullable(values.get(variable.name()))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  /** Whether NODE_ID comes from the image's entry point, and not from the operator. */
  boolean hasGuessedId() {
    return values.containsKey("QUORATE_GUESSED_ID");
  }

  /** A file or a directory. */
  Optional<Path> path(Variable variable) throws InvalidVariableException {
    Optional<String> given = get(variable);
    try {
      Optional<Path> path = given.map(Path::of);
      if (path.filter(Environment::isUnexpanded).isPresent()) {
        throw new InvalidVariableException(variable, given.orElseThrow(), EXPANDED_PATH);
      }
      if (path.filter(InlineComment::isIn).isPresent()) {
        throw new InvalidVariableException(variable, given.orElseThrow(), InlineComment.PLAIN_PATH);
      }
      return path;
    } catch (InvalidPathException invalidPath) {
      throw new InvalidVariableException(variable, given.orElse(""));
    }
  }

  /**
   * As {@link #path}, but a relative path that does not exist is also looked up among the
   * credentials of a systemd service, and then in its configuration directories.
   */
  Optional<Path> credentialPath(Variable variable) throws InvalidVariableException {
    Optional<Path> given = path(variable);
    if (given.isEmpty() || Files.exists(given.get())) {
      return given;
    }
    return Stream.of("CREDENTIALS_DIRECTORY", "CONFIGURATION_DIRECTORY")
        .flatMap(name -> Stream.of(values.getOrDefault(name, "").split(":", -1)))
        .map(directory -> Path.of(directory).resolve(given.get()))
        .filter(Files::exists)
        .findFirst()
        .or(() -> given);
  }

  /**
   * Whether a path was meant for a shell. One that exists is taken literally, because it may have
   * data.
   */
  public static boolean isUnexpanded(Path path) {
    return path.toString().matches("(?s)[~\"'].*|.*[\"']") && !Files.exists(path);
  }

  String text(Variable variable) {
    return get(variable).orElse(variable.defaultValue);
  }

  long number(Variable variable, long min, long max) throws InvalidVariableException {
    String text = text(variable);
    try {
      long number = Long.parseLong(text);
      if (number >= min && number <= max && text.charAt(0) != '+') {
        return number;
      }
    } catch (NumberFormatException notANumber) {
      // refused below, like a number out of bounds
    }
    throw new InvalidVariableException(variable, text);
  }

  /** A number of bytes that has no fixed default. */
  long bytes(Variable variable, long defaultBytes) throws InvalidVariableException {
    return get(variable).isEmpty() ? defaultBytes : number(variable, MIN_BYTES, MAX_BYTES);
  }

  /** Decimal milliseconds as nanoseconds, rounded down. */
  long millisAsNanos(Variable variable, BigDecimal minMillis, BigDecimal maxMillis)
      throws InvalidVariableException {
    String text = text(variable);
    if (text.matches("[0-9]{1,9}(\\.[0-9]{1,9})?")) {
      BigDecimal millis = new BigDecimal(text);
      if (millis.compareTo(minMillis) >= 0 && millis.compareTo(maxMillis) <= 0) {
        return millis.multiply(NANOS_PER_MILLI).longValue();
      }
    }
    throw new InvalidVariableException(variable, text);
  }

  boolean flag(Variable variable) throws InvalidVariableException {
    return flag(variable, "true", "false");
  }

  /** A variable that takes one of two words, in any case. */
  boolean flag(Variable variable, String whenTrue, String whenFalse)
      throws InvalidVariableException {
    String word = text(variable).toLowerCase(Locale.ROOT);
    if (!word.equals(whenTrue) && !word.equals(whenFalse)) {
      throw new InvalidVariableException(variable, text(variable));
    }
    return word.equals(whenTrue);
  }

  /** A URL where other nodes reach a node: http or https, without a path. */
  Optional<HttpUrl> nodeUrl(Variable variable) throws InvalidVariableException {
    Optional<HttpUrl> url = clientUrl(variable);
    if (url.isPresent() && !url.get().isNodeUrl()) {
      throw new InvalidVariableException(variable, text(variable));
    }
    return url;
  }

  /** A URL where clients reach a node, perhaps through a proxy: http or https. */
  Optional<HttpUrl> clientUrl(Variable variable) throws InvalidVariableException {
    Optional<String> text = get(variable);
    Optional<HttpUrl> url = text.flatMap(HttpUrl::parse);
    if (text.isPresent() && url.isEmpty()) {
      throw new InvalidVariableException(variable, text.get());
    }
    return url;
  }

  /** Comma-separated URLs of nodes, all different. */
  List<HttpUrl> nodeUrls(Variable variable, int maxCount) throws InvalidVariableException {
    List<HttpUrl> urls = new ArrayList<>();
    String text = get(variable).orElse("");
    for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      urls.add(
          HttpUrl.parse(part.strip())
              .filter(HttpUrl::isNodeUrl)
              .orElseThrow(() -> new InvalidVariableException(variable, text)));
    }
    if (urls.size() > maxCount || urls.stream().distinct().count() < urls.size()) {
      throw new InvalidVariableException(variable, text);
    }
    return urls;
  }
}
