package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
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

  private static final Tag RESET = new Tag("!reset");
  private static final List<Tag> KEY_TAGS = List.of(Tag.STR, Tag.INT, Tag.BOOL, Tag.NULL);

  private final boolean dropsResets;

  /** In the documents so far, with each alias expanded. */
  private int values;

  /** Describes the first tag that could hide a key. */
  private @Nullable String unusualTag;

  private ComposeYaml(boolean dropsResets) {
    this.dropsResets = dropsResets;
  }

  /** The documents, of which a later one overrides an earlier one. There is at least one. */
  static List<Map<?, ?>> parse(Path source, String yaml, SourceCheck check)
      throws CommandException {
    return new ComposeYaml(false).read(source, yaml, check);
  }

  /**
   * Also accepts {@code !reset} and {@code !override}. A file with {@code !reset} is returned in
   * both of its readings, because either may name a file: an old Compose ignores the tag, and a new
   * one drops the entry, which uncovers a value from {@code <<}.
   */
  static List<Map<?, ?>> parseWithMergeTags(Path source, String yaml, SourceCheck check)
      throws CommandException {
    String withResets = yaml.replaceAll("(?<=\\s)!override\\b", "!");
    String untagged = withResets.replaceAll("(?<=\\s)!reset\\b", "!");
    List<Map<?, ?>> documents = new ArrayList<>(parse(source, untagged, check));
    if (!untagged.equals(withResets)) {
      documents.addAll(new ComposeYaml(true).read(source, withResets, check));
    }
    return documents;
  }

  private List<Map<?, ?>> read(Path source, String yaml, SourceCheck check)
      throws CommandException {
    try {
      List<Map<?, ?>> documents = documents(yaml);
      if (unusualTag != null) {
        check.checkUnresolved(unusualTag);
      }
      return documents;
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
            visit(document, 0);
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

  private void visit(Node node, int depth) {
    values +=
        1 + (node instanceof ScalarNode text ? text.getValue().length() / CHARS_PER_VALUE : 0);
    if (values > MAX_VALUES || depth > MAX_DEPTH) {
      throw new YAMLException(
          "its aliases expand to more than " + MAX_VALUES + " values or " + MAX_DEPTH + " levels");
    }
    if (node instanceof SequenceNode list) {
      noteTag(list, List.of(Tag.SEQ));
      list.getValue().removeIf(this::isDropped);
      list.getValue().forEach(item -> visit(item, depth + 1));
    } else if (node instanceof MappingNode map) {
      noteTag(map, List.of(Tag.MAP));
      map.getValue().removeIf(entry -> isDropped(entry.getValueNode()));
      for (NodeTuple entry : map.getValue()) {
        if (!(entry.getKeyNode() instanceof ScalarNode key && key.getValue().equals("<<"))) {
          noteTag(entry.getKeyNode(), KEY_TAGS);
        }
        visit(entry.getKeyNode(), depth + 1);
        visit(entry.getValueNode(), depth + 1);
      }
    }
  }

  private boolean isDropped(Node node) {
    return dropsResets && node.getTag().equals(RESET);
  }

  /** SnakeYAML and Compose read other tags differently, so {@code !!set} could hide an env_file. */
  private void noteTag(Node node, List<Tag> usual) {
    if (unusualTag == null && !usual.contains(node.getTag())) {
      unusualTag =
          "the tag "
              + node.getTag().getValue().replace(Tag.PREFIX, "!!")
              + " in line "
              + (node.getStartMark().getLine() + 1);
    }
  }
}
