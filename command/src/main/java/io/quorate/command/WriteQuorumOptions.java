package io.quorate.command;

import io.quorate.client.Quorum;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options {@code --w} and {@code --zones}. */
public final class WriteQuorumOptions {

  @Mixin private QuorumOption followers = new QuorumOption();

  @Option(
      names = "--zones",
      paramLabel = "N",
      converter = ZonesConverter.class,
      description =
          "how many zones must have the write, including the leader's zone (default: the cluster's)")
  private @Nullable Integer zones;

  public Quorum get() {
    return zones == null ? followers.get() : followers.get().inZones(zones);
  }

  static final class ZonesConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (!text.matches("[1-9][0-9]{0,8}")) {
        throw new TypeConversionException("'" + text + "' is not a number of zones, 1 or more");
      }
      return Integer.valueOf(text);
    }
  }
}
