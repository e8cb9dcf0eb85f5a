package io.quorate.access;

/**
 * The sender of a request, as operators see it.
 *
 * @param name the name of the token; empty without one
 * @param address without a port; empty if the connection has none
 * @param forwarded whether the address is only that of a forwarder, which has not named its client
 *     or has not proved that it is a node
 */
public record Client(String name, String address, boolean forwarded) {
  /** The most heap that a client retains. The name belongs to its account. */
  public static final int HEAP_BYTES = 112;

  @Override
  public String toString() {
    return (name.isEmpty() ? "anonymous client" : name)
        + (forwarded ? " via " : " at ")
        + (address.isEmpty() ? "an unknown address" : address);
  }
}
