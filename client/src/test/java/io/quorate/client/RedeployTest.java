package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application with the client in a class loader of its own, on a thread that outlives it. */
final class RedeployTest {

  private record Unrelated(int number) {}

  public static final class Application {
    private Application() {}

    public static void run(String url) {
      try (QuorateClient client =
          QuorateClient.builder(url).timeout(Duration.ofMinutes(2)).build()) {
        client.batch(List.of(Operation.put("k", "v")));
        client.async().put("k", "v").join();
        client.lease("lease", Duration.ofHours(1));
      }
    }
  }

  @Test
  @Tag("slow")
  void closedClientLeavesItsClassLoaderUnreachable() throws Exception {
    try (FakeNode node = new FakeNode().then(200, FakeNode.WRITTEN)) {
      WeakReference<ClassLoader> loader = deployAndStop(node.url());
      // JDK 17 caches the class of the last record whose equals it has linked.
      assertThat(new Unrelated(1)).isNotEqualTo(new Unrelated(2));
      await()
          .pollInterval(Duration.ofSeconds(1))
          .atMost(Duration.ofSeconds(30))
          .until(
              () -> {
                System.gc();
                return loader.get() == null;
              });
    }
  }

  private static WeakReference<ClassLoader> deployAndStop(String url) throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      loader
          .loadClass(Application.class.getName())
          .getMethod("run", String.class)
          .invoke(null, url);
      return new WeakReference<>(loader);
    }
  }
}
