package io.quorate.mutant.negation;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Finds the conditions of a source file: each comparison, each operand of {@code &&}, {@code ||}
 * and {@code !}, and whatever else an {@code if}, a loop or {@code ?:} tests.
 *
 * <p>Assertions are left out, because negating one only shows that it runs. So is an {@code
 * instanceof} that binds a variable, because its negation does not compile.
 */
final class ConditionFinder {

  private final String file;
  private final String source;
  private final CompilationUnitTree unit;
  private final SourcePositions positions;
  private final Map<String, Integer> occurrences = new HashMap<>();
  private final List<Condition> found = new ArrayList<>();

  private ConditionFinder(String file, String source) throws IOException {
    this.file = file;
    this.source = source;
    var input =
        new SimpleJavaFileObject(URI.create("string:///" + file), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
          }
        };
    var task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, List.of("-proc:none"), null, List.of(input));
    this.unit = task.parse().iterator().next();
    this.positions = Trees.instance(task).getSourcePositions();
  }

  /** Returns the conditions in the order of the text, an enclosing one before its parts. */
  static List<Condition> find(String file, String source) throws IOException {
    var finder = new ConditionFinder(file, source);
    finder.new Walk().scan(finder.unit.getTypeDecls(), new TreePath(finder.unit));
    return finder.found;
  }

  /** Visits every tree outside assertions, with the path of its parent. */
  private final class Walk extends TreeScanner<@Nullable Void, TreePath> {
    @Override
    public @Nullable Void scan(@Nullable Tree tree, TreePath parent) {
      if (tree == null || isAssertion(tree, parent.getLeaf())) {
        return null;
      }
      var path = new TreePath(parent, tree);
      if (isCondition(path)) {
        add(path);
      }
      return super.scan(tree, path);
    }
  }

  private static boolean isAssertion(Tree tree, Tree parent) {
    if (tree instanceof MethodInvocationTree call) {
      return call.getMethodSelect().toString().matches("(Invariants\\.)?check");
    }
    if (parent instanceof IfTree guard && tree.equals(guard.getCondition())) {
      return guard.getThenStatement() instanceof BlockTree block
          && block.getStatements().size() == 1
          && block.getStatements().get(0) instanceof ThrowTree;
    }
    return tree instanceof AssertTree;
  }

  private static boolean isCondition(TreePath path) {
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

  private void add(TreePath path) {
    int start = (int) positions.getStartPosition(unit, path.getLeaf());
    int end = (int) positions.getEndPosition(unit, path.getLeaf());
    String text = source.substring(start, end).replaceAll("\\s+", " ").replace(" .", ".");
    String name = scopeOf(path) + ": " + text;
    int occurrence = occurrences.merge(name, 1, Integer::sum);
    long line = unit.getLineMap().getLineNumber(start);
    found.add(
        new Condition(occurrence == 1 ? name : name + " #" + occurrence, file, line, start, end));
  }

  /** The enclosing classes and methods, such as {@code Election.decideVote}. */
  private static String scopeOf(TreePath path) {
    Deque<CharSequence> names = new ArrayDeque<>();
    for (Tree enclosing : path) {
      if (enclosing instanceof ClassTree type) {
        names.addFirst(type.getSimpleName());
      } else if (enclosing instanceof MethodTree method) {
        names.addFirst(method.getName());
      }
    }
    return String.join(".", names);
  }
}
