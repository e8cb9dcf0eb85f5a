package io.quorate.mutant.random;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what can be deleted: each call, assignment, increment or decrement that is a statement of
 * its own. Those without which the code would not compile are left out, as is the head of a {@code
 * for} loop.
 */
final class Statements {

  private Statements() {}

  static boolean isDeletable(TreePath path) {
    if (!(path.getLeaf() instanceof ExpressionStatementTree statement)) {
      return false;
    }
    if (path.getParentPath().getLeaf() instanceof ForLoopTree loop
        && !statement.equals(loop.getStatement())) {
      return false;
    }
    if (statement.getExpression() instanceof MethodInvocationTree call) {
      String method = call.getMethodSelect().toString();
      return !method.equals("this") && !method.equals("super");
    }
    return !(statement.getExpression() instanceof AssignmentTree assignment
        && initializes(assignment, path));
  }

  /** Whether the target is a final field, or a local variable that was declared without a value. */
  private static boolean initializes(AssignmentTree assignment, TreePath path) {
    String target = assignment.getVariable().toString();
    boolean isField = target.startsWith("this.");
    String name = isField ? target.substring("this.".length()) : target;
    for (Tree scope : path) {
      if (scope instanceof BlockTree block && !isField) {
        VariableTree local = declaration(name, block.getStatements());
        if (local != null) {
          return local.getInitializer() == null;
        }
      } else if (scope instanceof ClassTree type) {
        VariableTree field = declaration(name, type.getMembers());
        return field != null && field.getModifiers().getFlags().contains(Modifier.FINAL);
      }
    }
    return false;
  }

  private static @Nullable VariableTree declaration(String name, Iterable<? extends Tree> trees) {
    for (Tree tree : trees) {
      if (tree instanceof VariableTree variable && variable.getName().contentEquals(name)) {
        return variable;
      }
    }
    return null;
  }
}
