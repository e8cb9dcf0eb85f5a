package io.quorate.testkit;

import io.quorate.client.QuorateClient;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs a {@link QuorateCluster} for JUnit Jupiter tests. In an instance field, each test gets a new
 * cluster. In a static field, or with {@code ExtendWith} on a class, the class's tests share one.
 * In a static field of a base class, all subclasses share one, until the end of the test run. Tests
 * may take the cluster or its {@link QuorateClient} as parameters.
 */
public final class QuorateExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {
  private final ClusterBuilder settings;

  /** The IDs of the running classes and tests. The cluster is closed after the last one. */
  private final Set<String> users = new HashSet<>();

  private @Nullable QuorateCluster cluster;

  /** JUnit closes this after the last test. Before 5.13, it knows only the deprecated interface. */
  @SuppressWarnings("deprecation")
  private final class EndOfRun implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final ExtensionContext root;

    EndOfRun(ExtensionContext root) {
      this.root = root;
    }

    @Override
    public void close() {
      release(root);
    }
  }

  /** A single node. */
  public QuorateExtension() {
    this(1);
  }

  /** A cluster of this many nodes. A failover needs three. */
  public QuorateExtension(int nodes) {
    this(QuorateCluster.builder(nodes));
  }

  /** A cluster with these settings, such as configuration variables. */
  public QuorateExtension(ClusterBuilder settings) {
    this.settings = settings;
  }

  /** The cluster, which starts at the first call. */
  public synchronized QuorateCluster cluster() {
    if (cluster == null) {
      cluster = settings.start();
    }
    return cluster;
  }

  /** The client of the {@link #cluster}. */
  public QuorateClient client() {
    return cluster().client();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    retain(context);
    if (isInheritedBy(context.getRequiredTestClass())) {
      retainUntilEnd(context.getRoot());
    }
  }

  /** Spring keeps a context, and so the cluster's URLs, for all subclasses of a base class. */
  private boolean isInheritedBy(Class<?> test) {
    return AnnotationSupport.findAnnotatedFields(test, RegisterExtension.class).stream()
        .filter(field -> ModifierSupport.isStatic(field) && field.getDeclaringClass() != test)
        .anyMatch(
            field ->
                equals(
                    ReflectionSupport.tryToReadFieldValue(field, null).toOptional().orElse(null)));
  }

  private synchronized void retainUntilEnd(ExtensionContext root) {
    if (users.add(root.getUniqueId())) {
      root.getStore(ExtensionContext.Namespace.GLOBAL).put(this, new EndOfRun(root));
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    retain(context);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    release(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    release(context);
  }

  private synchronized void retain(ExtensionContext context) {
    users.add(context.getUniqueId());
  }

  private synchronized void release(ExtensionContext context) {
    users.remove(context.getUniqueId());
    QuorateCluster running = cluster;
    if (users.isEmpty() && running != null) {
      cluster = null;
      running.close();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == QuorateCluster.class || type == QuorateClient.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == QuorateCluster.class ? cluster() : client();
  }
}
