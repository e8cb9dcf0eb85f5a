package io.quorate.node;

import io.quorate.access.Credentials;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells an operator what others may do who reach the port of a node. */
final class SecurityWarnings {

  private SecurityWarnings() {}

  /** One line if the node listens beyond this machine, and lets strangers in. */
  static Optional<String> warning(String bindAddress, Credentials.Standing standing) {
    List<String> open = new ArrayList<>();
    if (!standing.clientsAreKnown()) {
      open.add("can read, write and promote");
    }
    if (!standing.nodesAreKnown()) {
      open.add("can pass for a node");
    }
    if (standing.tls() != Credentials.Tls.REQUIRED) {
      open.add("can read what is sent unencrypted");
    }
    return open.isEmpty() || isLoopback(bindAddress)
        ? Optional.empty()
        : Optional.of(
            "listens on "
                + bindAddress
                + ": whoever reaches this port "
                + String.join(", ", open)
                + "; see docs/access.md");
  }

  private static boolean isLoopback(String bindAddress) {
    try {
      return InetAddress.getByName(bindAddress).isLoopbackAddress();
    } catch (UnknownHostException notAnyMore) {
      return false;
    }
  }
}
