package io.quorate.node;

import io.quorate.access.Credentials;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Warns the operator about what an unauthenticated client can do on a node's port. */
final class SecurityWarnings {

  private SecurityWarnings() {}

  /** A one-line warning if the node listens beyond loopback and is not fully secured. */
  static Optional<String> warning(String bindAddress, Credentials.SecurityStatus status) {
    List<String> risks = new ArrayList<>();
    if (!status.authenticatesClients()) {
      risks.add("can read, write and promote");
    }
    if (!status.authenticatesNodes()) {
      risks.add("can impersonate a node");
    }
    if (status.tls() != Credentials.Tls.REQUIRED) {
      risks.add("can read unencrypted traffic");
    }
    return risks.isEmpty() || isLoopback(bindAddress)
        ? Optional.empty()
        : Optional.of(
            "listens on "
                + bindAddress
                + ": anyone who reaches this port "
                + String.join(", ", risks)
                + "; see docs/operate/access.md");
  }

  private static boolean isLoopback(String bindAddress) {
    try {
      return InetAddress.getByName(bindAddress).isLoopbackAddress();
    } catch (UnknownHostException unresolved) {
      return false;
    }
  }
}
