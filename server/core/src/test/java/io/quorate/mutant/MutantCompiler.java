package io.quorate.mutant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the sources of one layer with a mutant's edits in memory, and loads that layer and its
 * simulator in a class loader of their own.
 */
public final class MutantCompiler {

  private static final String ROOT = "io.quorate.";

  private final String layer;

  /** The layer's source files by name, which is unique within a layer. */
  private final Map<String, Path> sources = new HashMap<>();

  /**
   * @param layer the package below {@code io.quorate}, including its subpackages
   */
  public MutantCompiler(String layer) {
    this.layer = ROOT + layer + ".";
    Path folder =
        Path.of(System.getProperty("basedir", "."), "src", "main", "java", "io", "quorate", layer);
    try (Stream<Path> files = Files.walk(folder)) {
      files.filter(Files::isRegularFile).forEach(file -> sources.put(nameOf(file), file));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  /** Returns a class loader with its own copy of the layer and its tests, and the mutant in it. */
  ClassLoader load(Mutant mutant) {
    return load(mutant.name(), editedSources(mutant));
  }

  /**
   * Returns a class loader with its own copy of the layer and its tests.
   *
   * @param edit names the edit if it does not compile
   * @param edited the sources that replace the layer's, by file name
   */
  public ClassLoader load(String edit, Map<String, String> edited) {
    return new ChildFirst(layer, compile(edit, edited));
  }

  /** The sources that the mutant changes, by file name. Throws if an edit does not apply. */
  Map<String, String> editedSources(Mutant mutant) {
    Map<String, String> edited = new HashMap<>();
    for (Mutant.Edit edit : mutant.edits()) {
      String source = edited.computeIfAbsent(edit.file(), this::read);
      Matcher matches = ignoringWhitespace(edit.text()).matcher(source);
      if (matches.results().count() != 1) {
        throw new IllegalStateException(
            mutant.name() + ": not exactly once in " + edit.file() + ": " + edit.text());
      }
      edited.put(edit.file(), matches.replaceFirst(Matcher.quoteReplacement(edit.replacement())));
    }
    return edited;
  }

  /** Matches the text wherever the formatter has broken its lines. */
  private static Pattern ignoringWhitespace(String text) {
    return Pattern.compile(
        text.chars()
            .filter(c -> !Character.isWhitespace(c))
            .mapToObj(c -> Pattern.quote(Character.toString(c)))
            .collect(Collectors.joining("\\s*")));
  }

  private Map<String, byte[]> compile(String edit, Map<String, String> edited) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    Map<String, ByteArrayOutputStream> compiled = new HashMap<>();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    JavaFileManager files = inMemory(compiler, compiled);
    List<String> options =
        List.of(
            "--release",
            "17",
            "-proc:none",
            "-nowarn",
            "-implicit:none",
            "-cp",
            System.getProperty("java.class.path"));
    List<SimpleJavaFileObject> units =
        edited.entrySet().stream().map(file -> source(file.getKey(), file.getValue())).toList();
    if (!compiler.getTask(null, files, diagnostics, options, null, units).call()) {
      throw new IllegalStateException(edit + ": " + diagnostics.getDiagnostics());
    }
    Map<String, byte[]> classes = new HashMap<>();
    compiled.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
    return classes;
  }

  private String read(String file) {
    Path source = sources.get(file);
    if (source == null) {
      throw new IllegalStateException("there is no " + file + " in " + layer);
    }
    try {
      return Files.readString(source);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static SimpleJavaFileObject source(String file, String text) {
    URI name = URI.create("string:///" + file);
    return new SimpleJavaFileObject(name, JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
      }
    };
  }

  private static JavaFileManager inMemory(
      JavaCompiler compiler, Map<String, ByteArrayOutputStream> compiled) {
    return new ForwardingJavaFileManager<JavaFileManager>(
        compiler.getStandardFileManager(null, null, null)) {
      @Override
      public JavaFileObject getJavaFileForOutput(
          Location location,
          String className,
          JavaFileObject.Kind kind,
          @Nullable FileObject sibling) {
        URI name = URI.create("memory:///" + className + ".class");
        return new SimpleJavaFileObject(name, kind) {
          @Override
          public OutputStream openOutputStream() {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            compiled.put(className, bytes);
            return bytes;
          }
        };
      }
    };
  }

  /** Loads the layer and its simulator itself: the mutated classes, and copies of all others. */
  private static final class ChildFirst extends ClassLoader {
    private final String layer;
    private final Map<String, byte[]> mutated;

    ChildFirst(String layer, Map<String, byte[]> mutated) {
      super(MutantCompiler.class.getClassLoader());
      this.layer = layer;
      this.mutated = mutated;
      setDefaultAssertionStatus(true);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(layer)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
          return loaded;
        }
        byte[] bytes = mutated.containsKey(name) ? mutated.get(name) : copy(name);
        return defineClass(name, bytes, 0, bytes.length);
      }
    }

    private byte[] copy(String name) throws ClassNotFoundException {
      try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file == null) {
          throw new ClassNotFoundException(name);
        }
        return file.readAllBytes();
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }
}
