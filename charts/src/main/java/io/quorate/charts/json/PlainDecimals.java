package io.quorate.charts.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import java.io.IOException;
import java.math.BigDecimal;

/** Writes doubles without an exponent, which Java uses below 0.001 and from ten million on. */
final class PlainDecimals extends JsonGeneratorDelegate {
  PlainDecimals(JsonGenerator generator) {
    super(generator, /* delegateCopyMethods= */ false);
  }

  @Override
  public void writeNumber(double number) throws IOException {
    if (!Double.isFinite(number)) {
      super.writeNumber(number);
      return;
    }
    BigDecimal digits = BigDecimal.valueOf(number).stripTrailingZeros();
    super.writeNumber(digits.setScale(Math.max(1, digits.scale())).toPlainString());
  }
}
