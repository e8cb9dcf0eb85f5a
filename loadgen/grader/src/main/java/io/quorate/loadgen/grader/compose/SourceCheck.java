package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Path;

/** May refuse a file of a Compose project before anything opens or fetches it. */
public interface SourceCheck {
  /** For the user's own files, and for trusted ones. */
  SourceCheck NONE =
      new SourceCheck() {
        @Override
        public void checkPath(Path file) {}

        @Override
        public void checkUnresolved(String reference) {}
      };

  void checkPath(Path file) throws CommandException, IOException;

  /** Checks a reference for which only Compose can tell the file. */
  void checkUnresolved(String reference) throws CommandException;
}
