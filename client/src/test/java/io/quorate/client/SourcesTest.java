package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the API has Javadoc, and which packages import which. Doclint cannot do the first
 * without also demanding a tag for each parameter and result.
 */
final class SourcesTest {
  private static final String API = "io.quorate.client";
  private static final Set<String> DOCUMENTED = Set.of(API, API + ".http");

  /** From the top down, as docs/internals/client.md lists them. */
  private static final List<String> LAYERS =
      Stream.of("", ".lock", ".watch", ".call", ".cluster", ".http", ".thread")
          .map(API::concat)
          .toList();

  /** These take, return and throw public types, which cannot move to a lower package. */
  private static final Set<String> USERS_OF_API_TYPES = Set.of(API + ".watch", API + ".call");

  private static final Set<String> ENTRY_POINTS =
      Set.of(API + ".QuorateClient", API + ".AsyncClient");

  private final List<String> faults = new ArrayList<>();

  @Test
  void apiIsDocumentedAndPackagesAreLayered() throws IOException {
    check(Path.of("src/main/java"));

    assertThat(faults).isEmpty();
  }

  @Test
  void plantedFaultsAreFound(@TempDir Path sources) throws IOException {
    Files.writeString(
        sources.resolve("Api.java"),
        """
        package io.quorate.client;
        /** Documented. */
        public class Api {
          public int field;
          public void method() {}
          public interface Nested { void implicit(); }
          @Override public String toString() { return ""; }
          class Hidden { public void method() {} }
        }
        """);
    Files.writeString(
        sources.resolve("Call.java"),
        """
        package io.quorate.client.call;
        import io.quorate.client.KeyValue;
        import io.quorate.client.QuorateClient;
        import io.quorate.client.http.Request;
        import io.quorate.client.lock.Renewer;
        """);

    check(sources);

    assertThat(faults)
        .containsExactlyInAnyOrder(
            "io.quorate.client.Api.field has no Javadoc",
            "io.quorate.client.Api.method has no Javadoc",
            "io.quorate.client.Api.Nested has no Javadoc",
            "io.quorate.client.Api.Nested.implicit has no Javadoc",
            "io.quorate.client.call must not import io.quorate.client.QuorateClient",
            "io.quorate.client.call must not import io.quorate.client.lock.Renewer");
  }

  private void check(Path root) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (Stream<Path> paths = Files.walk(root);
        var files = compiler.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
      var sources =
          files.getJavaFileObjectsFromPaths(
              paths.filter(path -> path.toString().endsWith(".java")).toList());
      var task =
          (JavacTask) compiler.getTask(null, files, null, List.of("-proc:none"), null, sources);
      for (CompilationUnitTree unit : task.parse()) {
        String layer = String.valueOf(unit.getPackageName());
        unit.getImports()
            .forEach(line -> checkImport(layer, line.getQualifiedIdentifier().toString()));
        if (DOCUMENTED.contains(layer)) {
          checkJavadoc(Trees.instance(task), new TreePath(unit), layer, unit.getTypeDecls());
        }
      }
    }
  }

  private void checkImport(String layer, String type) {
    String target = type.replaceFirst("\\.[A-Z].*", "");
    boolean upward = target.startsWith(API) && LAYERS.indexOf(target) < LAYERS.indexOf(layer);
    boolean excepted =
        target.equals(API) && USERS_OF_API_TYPES.contains(layer) && !ENTRY_POINTS.contains(type);
    if (upward && !excepted) {
      faults.add(layer + " must not import " + type);
    }
  }

  private void checkJavadoc(
      Trees trees, TreePath owner, String ownerName, List<? extends Tree> members) {
    for (Declaration member : members.stream().flatMap(Declaration::of).toList()) {
      if (!member.needsJavadoc(owner.getLeaf().getKind())) {
        continue;
      }
      var path = new TreePath(owner, member.tree());
      String name = ownerName + "." + member.name();
      if (trees.getDocComment(path) == null) {
        faults.add(name + " has no Javadoc");
      }
      if (member.tree() instanceof ClassTree type) {
        checkJavadoc(trees, path, name, type.getMembers());
      }
    }
  }

  private record Declaration(Tree tree, Name name, ModifiersTree modifiers) {
    /** Empty for an initializer. */
    static Stream<Declaration> of(Tree tree) {
      if (tree instanceof ClassTree type) {
        return Stream.of(new Declaration(tree, type.getSimpleName(), type.getModifiers()));
      } else if (tree instanceof MethodTree method) {
        return Stream.of(new Declaration(tree, method.getName(), method.getModifiers()));
      } else if (tree instanceof VariableTree field) {
        return Stream.of(new Declaration(tree, field.getName(), field.getModifiers()));
      }
      return Stream.empty();
    }

    /** An override inherits its Javadoc, and an enum constant such as PUT explains itself. */
    boolean needsJavadoc(Tree.Kind owner) {
      Set<Modifier> flags = modifiers.getFlags();
      boolean visible =
          owner == Tree.Kind.INTERFACE
              ? !flags.contains(Modifier.PRIVATE)
              : flags.contains(Modifier.PUBLIC);
      boolean constant = owner == Tree.Kind.ENUM && tree instanceof VariableTree;
      return visible && !constant && !modifiers.toString().contains("@Override");
    }
  }
}
