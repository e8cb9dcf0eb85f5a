package io.quorate.charts.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads an int, a long or a double, and refuses other types and values out of range. */
final class NumberDeserializer extends JsonDeserializer<Number> implements ContextualDeserializer {
  private final Class<?> primitive;
  private final long min;
  private final String ofUnit;

  private NumberDeserializer(Class<?> primitive, @Nullable Min min, @Nullable Unit unit) {
    this.primitive = primitive;
    this.min = min == null ? 0 : min.value();
    this.ofUnit = unit == null ? "" : " of " + unit.value();
  }

  static SimpleModule module() {
    SimpleDeserializers numbers = new SimpleDeserializers();
    for (Class<?> type : List.of(int.class, long.class, double.class)) {
      NumberDeserializer reader = new NumberDeserializer(type, null, null);
      numbers.addDeserializers(Map.of(type, reader, ClassUtil.wrapperType(type), reader));
    }
    SimpleModule module = new SimpleModule();
    module.setDeserializers(numbers);
    return module;
  }

  @Override
  public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty field) {
    Unit own = field.getAnnotation(Unit.class);
    Unit unit = own != null ? own : field.getMember().getDeclaringClass().getAnnotation(Unit.class);
    return new NumberDeserializer(primitive, field.getAnnotation(Min.class), unit);
  }

  @Override
  public Number deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    JsonNode value = context.readTree(parser);
    if (primitive == double.class) {
      double number = value.isNumber() ? value.doubleValue() : Double.NaN;
      Expect.that(Double.isFinite(number) && number >= 0, "", "a number" + ofUnit + ", 0 or more");
      return number;
    }
    Long number = value.isInt() || value.isLong() ? value.longValue() : null;
    Expect.inRange("", number, min, primitive == int.class ? Integer.MAX_VALUE : Long.MAX_VALUE);
    if (primitive == int.class) {
      return value.intValue();
    }
    return value.longValue();
  }
}
