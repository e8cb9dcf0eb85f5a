package io.quorate.command;

import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** Builds the picocli tree from the table, with the same parser settings for every command. */
final class CommandTree {
  private static final int USAGE_WIDTH = 100;

  /** What Java substitutes for bytes that the locale cannot decode. */
  private static final char REPLACEMENT = '\ufffd';

  private CommandTree() {}

  /** The root, with all commands of this jar. */
  static CommandLine root(String program) {
    CommandLine root = new CommandLine(CommandSpec.create().name(program));
    for (CommandTable.Entry entry : CommandTable.available()) {
      root.addSubcommand(leaf(entry, entry.create(), entry.name()));
    }
    return root;
  }

  /** One command without the rest of the tree, which takes long to load. */
  static CommandLine leaf(CommandTable.Entry entry, Subcommand command, String name) {
    CommandLine line =
        new CommandLine(command)
            .setCommandName(name)
            .setExpandAtFiles(false)
            .setTrimQuotes(false)
            .setUsageHelpWidth(USAGE_WIDTH);
    register(line, Duration.class, Durations::parse);
    register(line, Quorum.class, Quorum::parse);
    register(line, Revision.class, Revision::parse);
    register(line, String.class, CommandTree::intact);
    CommandSpec spec = line.getCommandSpec();
    spec.addOption(
        OptionSpec.builder("-h", "--help").usageHelp(true).description("print this help").build());
    if (entry.module().equals("server")) {
      spec.addOption(
          OptionSpec.builder("-V", "--version")
              .versionHelp(true)
              .description("print the version")
              .build());
    }
    command.configure(line);
    return line;
  }

  private static <T> void register(CommandLine line, Class<T> type, Function<String, T> parser) {
    line.registerConverter(type, new Converter<>(parser));
  }

  /** Not a lambda, which would keep all of picocli's converters out of Java 17's class cache. */
  private record Converter<T>(Function<String, T> parser) implements ITypeConverter<T> {
    @Override
    public T convert(String text) {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException(String.valueOf(invalid.getMessage()));
      }
    }
  }

  private static String intact(String text) {
    if (text.indexOf(REPLACEMENT) >= 0) {
      throw new IllegalArgumentException(
          "it is not text in the encoding of your locale; use UTF-8, or pass a value on standard input");
    }
    return text;
  }
}
