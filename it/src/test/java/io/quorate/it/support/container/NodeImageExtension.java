package io.quorate.it.support.container;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Builds the image of a node before the first class that needs it, so that no test's time limit has
 * to include the build.
 */
final class NodeImageExtension implements BeforeAllCallback {

  @Override
  public void beforeAll(ExtensionContext context) {
    if (ContainerEngine.unavailableReason().isEmpty()) {
      NodeImage.name();
    }
  }
}
