package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.xml.sax.InputSource;

/** Compares the tests that the guarantees cite with those that the build's tags select. */
final class CitedTestsTest {

  @Test
  void everyIntegrationTestThatTheGuaranteesCiteRunsInCi() throws Exception {
    String guarantees = Files.readString(Path.of("../docs/reference/guarantees.md"));
    List<String> cited =
        Pattern.compile("\\b[A-Z][a-z]\\w*IT\\b")
            .matcher(guarantees)
            .results()
            .map(MatchResult::group)
            .distinct()
            .toList();

    List<String> selected = classesWith(ciProperty("tags.plain"), ciProperty("tags.tls"));

    assertThat(selected).as("soak tests are not selected").doesNotContain("SwarmIT");
    assertThat(cited).isNotEmpty().isSubsetOf(selected);
  }

  /** The property of the profile {@code ci}, or else of the module. */
  private static String ciProperty(String name) throws XPathExpressionException {
    String holder = "(/* | //*[*[name()='id']='ci'])/*[name()='properties']";
    return XPathFactory.newDefaultInstance()
        .newXPath()
        .evaluate(
            "(" + holder + "/*[name()='" + name + "'])[last()]",
            new InputSource(Path.of("pom.xml").toUri().toString()));
  }

  /** The classes in which some test matches one of the tag expressions. */
  private static List<String> classesWith(String... tags) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectPackage("io.quorate.it"))
                    .filters(TagFilter.includeTags(tags))
                    .build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getChildren(engine).stream())
        .map(TestIdentifier::getDisplayName)
        .toList();
  }
}
