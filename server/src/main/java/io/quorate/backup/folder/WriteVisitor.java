package io.quorate.backup.folder;

import io.quorate.command.CommandException;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.util.List;

/** Receives writes in the order of their versions. */
public interface WriteVisitor {

  /**
   * Receives a single mutation, or all those of a batch.
   *
   * @throws IOException if the command's output cannot be written
   */
  void visit(List<Mutation> write) throws CommandException, DamagedFileException, IOException;
}
