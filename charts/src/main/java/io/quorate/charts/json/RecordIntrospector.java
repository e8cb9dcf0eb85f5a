package io.quorate.charts.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import io.quorate.charts.EnumNames;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Tells Jackson which components are required or nullable, and what enum constants are called. */
final class RecordIntrospector extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1L;

  @Override
  public Boolean hasRequiredMarker(AnnotatedMember member) {
    return !member.hasAnnotation(MayBeAbsent.class);
  }

  @Override
  public JsonSetter.Value findSetterInfo(Annotated member) {
    Nulls nulls = member.hasAnnotation(MayBeAbsent.class) ? Nulls.AS_EMPTY : Nulls.FAIL;
    boolean nullable = member instanceof AnnotatedParameter parameter && isNullable(parameter);
    return JsonSetter.Value.construct(nullable ? Nulls.SET : nulls, Nulls.FAIL);
  }

  private static boolean isNullable(AnnotatedParameter parameter) {
    int index = parameter.getIndex();
    AnnotatedType type =
        parameter.getMember() instanceof Method factory
            ? factory.getAnnotatedParameterTypes()[index]
            : parameter.getDeclaringClass().getRecordComponents()[index].getAnnotatedType();
    return type.isAnnotationPresent(Nullable.class);
  }

  @Override
  public String[] findEnumValues(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] names) {
    return Arrays.stream(constants).map(EnumNames::of).toArray(String[]::new);
  }
}
