package io.quorate.it.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds the libraries in a shaded jar, by looking up its contents on the class path. */
final class BundledLibraries {
  private static final Pattern RELOCATION = Pattern.compile("^io/quorate/\\w+/shaded/");
  private static final Pattern LEGAL_FILE = Pattern.compile("(?i)licen[cs]e|notice|copying");

  private BundledLibraries() {}

  /** The jars in the local Maven repository from which classes or native code were copied. */
  static Set<Path> of(Path shaded) throws IOException {
    // One class stands for its package.
    Map<String, String> samples = new HashMap<>();
    try (ZipFile jar = new ZipFile(shaded.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        String name = RELOCATION.matcher(entry.getName()).replaceFirst("");
        if (name.startsWith("META-INF/native/") && !entry.isDirectory()) {
          samples.put(name, name);
        } else if (isLibraryClass(name)) {
          samples.put(name.substring(0, name.lastIndexOf('/') + 1), name);
        }
      }
    }
    Set<Path> libraries = new TreeSet<>();
    for (String name : samples.values()) {
      URL found = BundledLibraries.class.getResource("/" + name);
      requireNonNull(found, name + " is in no library on the class path");
      URL library = ((JarURLConnection) found.openConnection()).getJarFileURL();
      libraries.add(Path.of(URI.create(library.toString())));
    }
    return libraries;
  }

  private static boolean isLibraryClass(String name) {
    return name.endsWith(".class")
        && !name.startsWith("io/quorate/")
        && !name.endsWith("-info.class");
  }

  /** The licences and notices in a jar or zip, by path. Whitespace is normalized. */
  static Map<String, String> legalTexts(Path file) throws IOException {
    Map<String, String> texts = new HashMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName();
        if (!entry.isDirectory() && !name.endsWith(".class") && LEGAL_FILE.matcher(name).find()) {
          String text = new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
          texts.put(name, text.replaceAll("\\s+", " ").strip());
        }
      }
    }
    return texts;
  }
}
