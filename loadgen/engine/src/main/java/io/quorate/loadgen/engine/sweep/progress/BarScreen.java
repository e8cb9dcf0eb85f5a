package io.quorate.loadgen.engine.sweep.progress;

import io.quorate.client.http.Threads;
import io.quorate.command.ProgressLine;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A terminal with a progress bar on its last line. What is written to it appears above the bar. */
final class BarScreen extends OutputStream {
  private static final long REDRAW_MILLIS = 250;

  private final PrintStream out;
  private final int columns;
  private final ProgressLine line;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(task -> Threads.daemon("progress", task));
  private @Nullable ProgressBar bar;

  /** Whether the cursor is after text on its line, which the bar must not replace. */
  private boolean afterText;

  BarScreen(PrintStream out, int columns) {
    this.out = out;
    this.columns = columns;
    this.line = new ProgressLine(out, /* live= */ true, columns, System::nanoTime);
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
    if (bar != null && !afterText) {
      line.draw(bar.line(columns));
    }
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (length > 0) {
      line.erase();
      out.write(bytes, offset, length);
      out.flush();
      afterText = bytes[offset + length - 1] != '\n';
    }
  }

  /** Removes the bar for good. Text can still be written. */
  @Override
  public synchronized void close() {
    timer.shutdown();
    bar = null;
    line.erase();
  }
}
