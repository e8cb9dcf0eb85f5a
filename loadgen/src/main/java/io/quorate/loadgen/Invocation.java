package io.quorate.loadgen;

import org.jspecify.annotations.Nullable;

/** How the user called this program, so that the commands it suggests work as printed. */
public final class Invocation {
  /** Set by {@code ./quorate} and by the compose file to what was typed before the flags. */
  private static final String VARIABLE = "QUORATE_COMMAND";

  private Invocation() {}

  /** What was typed before the flags; if no launcher has set it, Java and the jar's name. */
  public static String of(String jar) {
    String typed = System.getenv(VARIABLE);
    return typed == null || typed.isBlank() ? "java -jar " + jar : typed;
  }

  /** The launcher that runs every command, also those of the server; null without one. */
  static @Nullable String launcher() {
    String typed = System.getenv(VARIABLE);
    return typed != null && typed.matches("(.*[/ '])?quorate'?") ? typed : null;
  }
}
