package io.quorate.access;

import io.quorate.core.data.Key;

/**
 * The authenticated sender of a request, and its permissions.
 *
 * @param name the account name from AUTH_FILE; empty for an anonymous caller
 * @param node whether the caller is another node, which may do everything
 * @param prefix the key prefix that the caller is restricted to; empty for all keys
 * @param hash the token's hash from AUTH_FILE; empty without a client token
 */
public record Login(String name, Role role, boolean node, Key prefix, String hash) {

  private static final Key NO_KEY = Key.of("");

  /** Another node of the cluster. */
  public static final Login NODE = new Login("a node", Role.ADMIN, true, NO_KEY, "");

  /** A caller with a token that this node does not know. */
  public static final Login UNKNOWN = new Login("an unknown token", Role.NONE, false, NO_KEY, "");

  static Login anonymous(boolean authenticatesClients, boolean authenticatesNodes) {
    return new Login(
        "", authenticatesClients ? Role.NONE : Role.ADMIN, !authenticatesNodes, NO_KEY, "");
  }

  /** Whether the caller presented a token or a certificate that this node accepts. */
  public boolean isAuthenticated() {
    return !name.isEmpty() && !equals(UNKNOWN);
  }

  /** Whether the caller is restricted to a key prefix. */
  public boolean isRestrictedToPrefix() {
    return prefix.bytes().length > 0;
  }

  /** Whether the caller may access this key, and all keys that start with it. */
  public boolean covers(Key key) {
    return key.startsWith(prefix);
  }

  /** Whether this client may do all that the other may. */
  boolean hasRightsOf(Login other) {
    return role.compareTo(other.role) >= 0 && (other.role == Role.METRICS || covers(other.prefix));
  }

  /** Whether the caller may learn the names and addresses of other tokens' clients. */
  public boolean maySeeAllClients() {
    return role == Role.ADMIN;
  }

  public boolean maySee(Client client) {
    return maySeeAllClients() || name.equals(client.name());
  }
}
