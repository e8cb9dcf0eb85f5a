package io.quorate.charts.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import io.quorate.charts.plot.Pictures;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.LOCALE)
@Tag("slow")
final class LocaleIndependenceTest {
  @Test
  void reportAndSummaryUseTheSameDigitsInEveryLanguage() {
    List<String> usual = drawnIn(Locale.US);
    assertThat(drawnIn(Locale.forLanguageTag("ar-EG-u-nu-arab"))).isEqualTo(usual);
  }

  private static List<String> drawnIn(Locale language) {
    Locale before = Locale.getDefault();
    Locale.setDefault(language);
    try {
      Sweep sweep = Sweeps.complete();
      return List.of(ReportPage.of(sweep, Pictures.of(sweep)), SummaryCsv.of(sweep));
    } finally {
      Locale.setDefault(before);
    }
  }
}
