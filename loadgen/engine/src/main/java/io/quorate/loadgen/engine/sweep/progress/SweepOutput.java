package io.quorate.loadgen.engine.sweep.progress;

import io.quorate.command.ProgressLine;
import io.quorate.command.Screen;
import io.quorate.command.TextPrinter;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import java.io.PrintStream;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Where a sweep prints. Brief output has one progress bar instead of the details; verbose output is
 * what programs parse.
 */
public final class SweepOutput implements AutoCloseable {
  private final CommandContext context;
  private final ProgressLine details;

  private final boolean brief;

  /** Null unless the output is brief and goes to a terminal. */
  private final @Nullable BarScreen screen;

  private ObjDoubleConsumer<String> listener = (label, seconds) -> {};
  private long startNanos;

  /** The expected durations of the sweep, and of the steps that have begun. */
  private double totalSeconds;

  private double doneSeconds;

  private SweepOutput(CommandContext context, boolean brief, @Nullable BarScreen screen) {
    this.context = context;
    this.brief = brief;
    this.details =
        brief ? ProgressLine.silent() : new ProgressLine(context.out(), context.terminal());
    this.screen = screen;
  }

  /** Brief on a terminal, unless the user wants it verbose. */
  public static SweepOutput of(CommandContext context, boolean verbose) {
    return verbose || !context.terminal() ? new SweepOutput(context, false, null) : brief(context);
  }

  /** Brief also in a file or pipe, where there is no bar. */
  public static SweepOutput brief(CommandContext context) {
    if (!context.terminal()) {
      return new SweepOutput(context, true, null);
    }
    BarScreen screen = new BarScreen(context.out(), Screen.measure().columns());
    PrintStream out = new TextPrinter(screen);
    return new SweepOutput(
        new CommandContext(out, true, context.stop(), context.nodeCommand()), true, screen);
  }

  /** The command's context, with an output that does not garble the bar. */
  public CommandContext context() {
    return context;
  }

  /** Prints only if the output is verbose. */
  public ProgressLine details() {
    return details;
  }

  public boolean isBrief() {
    return brief;
  }

  public int columns() {
    return screen == null ? Integer.MAX_VALUE : screen.columns();
  }

  /** Reports each step before it begins, with the expected seconds until the sweep ends. */
  public void onStep(ObjDoubleConsumer<String> listener) {
    this.listener = listener;
  }

  /** Tells the user how long to wait. */
  public void start(SweepPlan plan) {
    totalSeconds = plan.expectedSeconds();
    if (screen == null || plan.canHurry()) {
      print(plan.describeDuration());
    }
    if (screen != null) {
      screen.start(plan.expectedSeconds());
      screen.step("starting", SweepPlan.START_SECONDS);
    }
  }

  /** Begins a part of the sweep that should take this long. */
  public void step(String label, double seconds) {
    if (doneSeconds == 0) {
      startNanos = System.nanoTime();
    }
    // On a busy machine, the remaining steps will overrun as the earlier ones have.
    double pace = Math.max(1, (System.nanoTime() - startNanos) / 1e9 / Math.max(1, doneSeconds));
    listener.accept(label, pace * Math.max(seconds, totalSeconds - doneSeconds));
    doneSeconds += seconds;
    if (screen != null) {
      screen.step(label, seconds);
    }
  }

  /** Prints a line in either mode and unbroken, as a command or a path must be. */
  public void print(String line) {
    if (brief) {
      context.out().println(line);
    } else {
      details.print(line);
    }
  }

  /** As {@link #print}, but brief output is wrapped between words. */
  public void printWrapped(String text) {
    String rest = text;
    while (rest.length() > columns()) {
      int space = rest.lastIndexOf(' ', columns());
      if (space < 0 || rest.substring(0, space).isBlank()) {
        break;
      }
      print(rest.substring(0, space));
      rest = "  " + rest.substring(space + 1);
    }
    print(rest);
  }

  /** Removes the bar. Lines can still be printed. */
  @Override
  public void close() {
    if (screen != null) {
      screen.close();
    }
  }
}
