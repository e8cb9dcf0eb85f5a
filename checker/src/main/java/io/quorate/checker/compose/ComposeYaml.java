package io.quorate.checker.compose;

import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses YAML as Compose does, and refuses what would keep Compose busy for minutes. */
final class ComposeYaml {
  private static final int MAX_ALIASES = 500;
  private static final int MAX_DOCUMENTS = 64;
  private static final int MAX_DEPTH = 60;
  private static final int MAX_VALUES = 30_000;

  /** A long text counts as several values. */
  private static final int CHARS_PER_VALUE = 32;

  /** Scalars keep their spelling: YAML 1.1 would read the ports 8001:22 as a number in base 60. */
  private static final Resolver RESOLVER =
      new Resolver() {
        @Override
        protected void addImplicitResolvers() {
          addImplicitResolver(Tag.BOOL, Pattern.compile("true|false"), "tf");
          addImplicitResolver(Tag.INT, Pattern.compile("0|-?[1-9]\\d{0,17}"), "-0123456789");
          addImplicitResolver(Tag.MERGE, MERGE, "<");
          addImplicitResolver(Tag.NULL, NULL, "~nN\0");
          addImplicitResolver(Tag.NULL, EMPTY, null);
        }
      };

  /** In the documents so far, with each alias expanded. */
  private int values;

  private ComposeYaml() {}

  /** The documents, of which a later one overrides an earlier one. There is at least one. */
  static List<Map<?, ?>> parse(Path source, String yaml) throws CommandException {
    try {
      return new ComposeYaml().documents(yaml);
    } catch (YAMLException invalid) {
      String problem =
          invalid instanceof MarkedYAMLException marked && marked.getProblemMark() != null
              ? ":" + (marked.getProblemMark().getLine() + 1) + ": " + marked.getProblem()
              : ": " + invalid.getMessage();
      throw CommandException.badUsage(
          source + problem.replaceAll("\\p{Cc}+", " ") + "; correct the YAML");
    }
  }

  private List<Map<?, ?>> documents(String yaml) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(MAX_ALIASES);
    SafeConstructor constructor = new SafeConstructor(options);
    constructor.setComposer(
        new Composer(new ParserImpl(new TabReader(yaml), options), RESOLVER, options) {
          @Override
          public Node getNode() {
            Node document = super.getNode();
            count(document, 0);
            return document;
          }
        });
    List<Map<?, ?>> documents = new ArrayList<>();
    while (constructor.checkData()) {
      if (documents.size() == MAX_DOCUMENTS) {
        throw new YAMLException("has more than " + MAX_DOCUMENTS + " documents");
      }
      documents.add(constructor.getData() instanceof Map<?, ?> map ? map : Map.of());
    }
    return documents.isEmpty() ? List.of(Map.of()) : documents;
  }

  private void count(Node node, int depth) {
    values +=
        1 + (node instanceof ScalarNode text ? text.getValue().length() / CHARS_PER_VALUE : 0);
    if (values > MAX_VALUES || depth > MAX_DEPTH) {
      throw new YAMLException(
          "its aliases expand to more than " + MAX_VALUES + " values or " + MAX_DEPTH + " levels");
    }
    if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> count(item, depth + 1));
    } else if (node instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        count(entry.getKeyNode(), depth + 1);
        count(entry.getValueNode(), depth + 1);
      }
    }
  }
}
