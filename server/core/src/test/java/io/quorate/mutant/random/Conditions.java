package io.quorate.mutant.random;

import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreePath;

/**
 * Decides what can be negated: each comparison, each operand of {@code &&}, {@code ||} and {@code
 * !}, and whatever else an {@code if}, a loop or {@code ?:} tests. An {@code instanceof} that binds
 * a variable is left out, because its negation does not compile.
 */
final class Conditions {

  private Conditions() {}

  static boolean isNegatable(TreePath path) {
    Tree tree = path.getLeaf();
    return switch (tree.getKind()) {
      case CONDITIONAL_AND, CONDITIONAL_OR, LOGICAL_COMPLEMENT, PARENTHESIZED, BOOLEAN_LITERAL ->
          false;
      case EQUAL_TO, NOT_EQUAL_TO, LESS_THAN, LESS_THAN_EQUAL, GREATER_THAN, GREATER_THAN_EQUAL ->
          true;
      case INSTANCE_OF -> ((InstanceOfTree) tree).getPattern() == null;
      default -> isTested(path);
    };
  }

  private static boolean isTested(TreePath path) {
    Tree tree = path.getLeaf();
    Tree parent = path.getParentPath().getLeaf();
    return switch (parent.getKind()) {
      case CONDITIONAL_AND, CONDITIONAL_OR, LOGICAL_COMPLEMENT -> true;
      case PARENTHESIZED -> isTested(path.getParentPath());
      case IF -> tree.equals(((IfTree) parent).getCondition());
      case WHILE_LOOP -> tree.equals(((WhileLoopTree) parent).getCondition());
      case DO_WHILE_LOOP -> tree.equals(((DoWhileLoopTree) parent).getCondition());
      case FOR_LOOP -> tree.equals(((ForLoopTree) parent).getCondition());
      case CONDITIONAL_EXPRESSION ->
          tree.equals(((ConditionalExpressionTree) parent).getCondition());
      default -> false;
    };
  }
}
