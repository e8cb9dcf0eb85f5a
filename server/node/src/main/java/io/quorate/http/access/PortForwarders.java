package io.quorate.http.access;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * The addresses from which a container or virtual machine receives the connections that were made
 * to its host's loopback interface. Docker uses the gateway of the container's network.
 *
 * @param ownAddress whether such connections also come from the node's own address, as with Podman
 */
record PortForwarders(Set<InetAddress> gateways, boolean ownAddress) {

  static final PortForwarders NONE = new PortForwarders(Set.of(), false);

  /** The gateway of Docker Desktop's virtual machine. */
  private static final InetAddress DOCKER_DESKTOP =
      NetUtil.createInetAddressFromIpAddressString("192.168.65.1");

  private static final int IPV4_GATEWAY_COLUMN = 2;
  private static final int IPV6_GATEWAY_COLUMN = 4;

  static PortForwarders ofThisMachine() {
    if (System.getenv("KUBERNETES_SERVICE_HOST") != null) {
      // A port-forward arrives through loopback, and other pods may arrive through the gateway.
      return NONE;
    }
    Set<InetAddress> gateways = gateways(read("/proc/net/route"), read("/proc/net/ipv6_route"));
    gateways.add(DOCKER_DESKTOP);
    return new PortForwarders(Set.copyOf(gateways), Files.exists(Path.of("/run/.containerenv")));
  }

  private static List<String> read(String table) {
    try {
      return Files.readAllLines(Path.of(table));
    } catch (IOException noSuchTable) {
      return List.of();
    }
  }

  /**
   * Returns the gateways in Linux's routing tables. Addresses are hexadecimal, those of IPv4 in the
   * machine's byte order. A route without a gateway has zeros.
   */
  static Set<InetAddress> gateways(List<String> ipv4Routes, List<String> ipv6Routes) {
    Set<InetAddress> gateways = new HashSet<>();
    for (String route : ipv4Routes.stream().skip(1).toList()) { // the first line has headings
      int gateway = HexFormat.fromHexDigits(column(route, IPV4_GATEWAY_COLUMN));
      ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
      gateways.add(address(bytes.putInt(gateway).array()));
    }
    for (String route : ipv6Routes) {
      gateways.add(address(HexFormat.of().parseHex(column(route, IPV6_GATEWAY_COLUMN))));
    }
    gateways.removeIf(InetAddress::isAnyLocalAddress);
    return gateways;
  }

  private static String column(String route, int index) {
    return route.strip().split("\\s+", -1)[index];
  }

  private static InetAddress address(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException wrongLength) {
      throw new IllegalArgumentException("an address of " + bytes.length + " bytes", wrongLength);
    }
  }
}
