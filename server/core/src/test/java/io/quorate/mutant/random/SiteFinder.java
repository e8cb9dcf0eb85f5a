package io.quorate.mutant.random;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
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
 * Finds the {@link Conditions} and {@link Statements} of a source file. Assertions are left out:
 * negating one only shows that it runs, and deleting one changes no correct run.
 */
final class SiteFinder {

  private final String file;
  private final String source;
  private final CompilationUnitTree unit;
  private final SourcePositions positions;
  private final Map<String, Integer> occurrences = new HashMap<>();
  private final List<Site> found = new ArrayList<>();

  private SiteFinder(String file, String source) throws IOException {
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

  /** Returns the sites in the order of the text, an enclosing one before its parts. */
  static List<Site> find(String file, String source) throws IOException {
    var finder = new SiteFinder(file, source);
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
      if (Conditions.isNegatable(path)) {
        add(Site.Kind.NEGATION, path);
      } else if (Statements.isDeletable(path)) {
        add(Site.Kind.DELETION, path);
      }
      return super.scan(tree, path);
    }
  }

  private static boolean isAssertion(Tree tree, Tree parent) {
    if (tree instanceof ExpressionStatementTree statement) {
      return isAssertion(statement.getExpression(), tree);
    }
    if (tree instanceof MethodInvocationTree call) {
      String method = call.getMethodSelect().toString();
      return method.equals("Invariants.check") || method.endsWith("checkInvariants");
    }
    if (parent instanceof IfTree guard && tree.equals(guard.getCondition())) {
      return guard.getThenStatement() instanceof BlockTree block
          && block.getStatements().size() == 1
          && block.getStatements().get(0) instanceof ThrowTree;
    }
    return tree instanceof AssertTree;
  }

  private void add(Site.Kind kind, TreePath path) {
    int start = (int) positions.getStartPosition(unit, path.getLeaf());
    int end = (int) positions.getEndPosition(unit, path.getLeaf());
    String text = source.substring(start, end).replaceAll("\\s+", " ").replace(" .", ".");
    String name = scopeOf(path) + ": " + text;
    int occurrence = occurrences.merge(name, 1, Integer::sum);
    long line = unit.getLineMap().getLineNumber(start);
    found.add(
        new Site(kind, occurrence == 1 ? name : name + " #" + occurrence, file, line, start, end));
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
