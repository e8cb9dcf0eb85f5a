package io.quorate.admin.backup.folder;

import io.quorate.command.CommandException;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.List;

/** Receives writes in the order of their versions. */
public interface WriteVisitor {

  /**
   * Receives a single mutation, or all selected ones of a batch.
   *
   * @param before the revision before the whole batch
   * @throws IOException if the command's output cannot be written
   */
  void visit(List<Mutation> write, Revision before)
      throws CommandException, DamagedFileException, IOException;

  /** The revision before the first of these mutations. */
  static Revision before(List<Mutation> write) {
    return new Revision(write.get(0).epoch(), write.get(0).version() - 1);
  }
}
