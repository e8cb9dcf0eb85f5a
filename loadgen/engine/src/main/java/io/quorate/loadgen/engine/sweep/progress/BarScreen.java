package io.quorate.loadgen.engine.sweep.progress;

import io.quorate.client.http.Threads;
import io.quorate.command.Screen;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A terminal with a progress bar on its last line. What is written to it appears above the bar. */
final class BarScreen extends OutputStream {
  private static final long REDRAW_MILLIS = 250;

  private enum Line {
    EMPTY,
    TEXT,
    BAR
  }

  private final PrintStream out;
  private final int columns;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(task -> Threads.daemon("progress", task));
  private @Nullable ProgressBar bar;

  /** What the cursor's line holds. */
  private Line line = Line.EMPTY;

  BarScreen(PrintStream out, int columns) {
    this.out = out;
    this.columns = columns;
  }

  int columns() {
    return columns;
  }

  synchronized void start(double totalSeconds) {
    bar = new ProgressBar(totalSeconds, System::nanoTime);
    draw();
    timer.scheduleWithFixedDelay(this::draw, REDRAW_MILLIS, REDRAW_MILLIS, TimeUnit.MILLISECONDS);
  }

  synchronized void step(String label, double seconds) {
    if (bar != null) {
      bar.step(label, seconds);
    }
  }

  private synchronized void draw() {
    if (bar != null && line != Line.TEXT) {
      out.print(Screen.ERASE_LINE + bar.line(columns));
      out.flush();
      line = Line.BAR;
    }
  }

  private void erase() {
    if (line == Line.BAR) {
      out.print(Screen.ERASE_LINE);
      out.flush();
      line = Line.EMPTY;
    }
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (length > 0) {
      erase();
      out.write(bytes, offset, length);
      out.flush();
      line = bytes[offset + length - 1] == '\n' ? Line.EMPTY : Line.TEXT;
    }
  }

  /** Removes the bar for good. Text can still be written. */
  @Override
  public synchronized void close() {
    timer.shutdown();
    bar = null;
    erase();
  }
}
