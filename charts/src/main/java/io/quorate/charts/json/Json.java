package io.quorate.charts.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maps records to JSON and back. Components are named in snake case, and enum constants in lower
 * case.
 *
 * <p>Reading ignores unknown fields and is otherwise strict: no value is converted from another
 * type, a field is required unless it {@link MayBeAbsent}, and null needs {@link Nullable}. Numbers
 * are finite and, without {@link Min}, not negative.
 *
 * <p>The first use loads several hundred classes, so it must precede any measurement.
 */
public final class Json {
  public static final JsonMapper MAPPER =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .annotationIntrospector(new RecordIntrospector())
          .addModule(NumberDeserializer.module())
          .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .withCoercionConfigDefaults(
              config -> {
                for (CoercionInputShape shape : CoercionInputShape.values()) {
                  config.setCoercion(shape, CoercionAction.Fail);
                }
              })
          .build();

  private Json() {}

  /** Parses a response or a tool's output; returns null unless it is one value of this type. */
  public static <T> @Nullable T parse(byte[] json, Class<T> type) {
    try {
      return MAPPER.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readValue(json, type);
    } catch (IOException invalid) {
      return null;
    }
  }

  /** Parses any one value; returns the missing node if the JSON is malformed. */
  public static JsonNode parse(byte[] json) {
    return Objects.requireNonNullElse(parse(json, JsonNode.class), MAPPER.missingNode());
  }

  /** The value on one line. */
  public static String compact(Object value) {
    return MAPPER.valueToTree(value).toString();
  }

  /** The value indented, with a final line break. */
  public static String pretty(Object value) {
    return MAPPER.valueToTree(value).toPrettyString() + "\n";
  }
}
