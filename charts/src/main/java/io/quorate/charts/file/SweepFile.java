package io.quorate.charts.file;

import io.quorate.charts.Sweep;
import io.quorate.command.SavedFile;
import java.io.IOException;
import java.nio.file.Path;

/** The JSON file of one sweep, described field by field in {@code charts/README.md}. */
public final class SweepFile {
  /** The name of the file in the directory of a run. */
  public static final String NAME = "sweep.json";

  private SweepFile() {}

  /**
   * Writes the file completely or not at all, and creates missing directories above it.
   *
   * @throws IOException when the file cannot be written
   * @throws IllegalArgumentException when a number is negative or not finite
   */
  public static void write(Sweep sweep, Path file) throws IOException {
    SavedFile.write(file, SweepWriter.json(sweep));
  }

  /**
   * Reads what {@link #write} wrote. Fields that this schema does not know are ignored; residuals
   * and shares are computed anew from the figures.
   *
   * @throws UnusableSweepException when the file is missing, cut off, of another schema, or
   *     contains anything but a sweep's results; the message is one line with the file, the
   *     location and what was expected
   */
  public static Sweep read(Path file) throws UnusableSweepException {
    return SweepReader.read(file);
  }
}
