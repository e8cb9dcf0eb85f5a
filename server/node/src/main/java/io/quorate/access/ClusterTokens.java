package io.quorate.access;

import io.quorate.access.Secrets.Hash;
import io.quorate.command.credentials.UnusableFileException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The tokens that authenticate nodes to each other. A node sends the first and accepts all. For
 * rolling out a cluster's first token, a line {@code optional} also admits nodes that send none.
 *
 * @param header the Authorization header that a node sends; empty if there is none
 */
record ClusterTokens(String header, List<Hash> accepted, boolean optional) {

  static final ClusterTokens NONE = new ClusterTokens("", List.of(), false);

  private static final String OPTIONAL = "optional";
  private static final String BEARER = "Bearer ";
  private static final String TOKEN_CHARACTERS = "a-zA-Z0-9._~+/=-";
  private static final Pattern NO_TOKEN = Pattern.compile("[^" + TOKEN_CHARACTERS + "]+");
  private static final String MAC_ALGORITHM = "HmacSHA256";
  private static final int SIGNATURE_BYTES = 16;

  static ClusterTokens read(String text) throws UnusableFileException {
    List<String> tokens = new ArrayList<>();
    boolean optional = false;
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.equals(OPTIONAL)) {
        optional = true;
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        if (!line.matches("[" + TOKEN_CHARACTERS + "]{16,256}")) {
          throw new UnusableFileException(
              "CLUSTER_TOKEN: got something other than a token; takes 16 to 256 letters, digits and"
                  + " ._~+/=- in each line, as ./quorate token prints them");
        }
        tokens.add(line);
      }
    }
    if (tokens.isEmpty()) {
      throw new UnusableFileException("CLUSTER_TOKEN: there is no token; takes at least one");
    }
    List<Hash> accepted = tokens.stream().map(ClusterTokens::hash).toList();
    // The first use loads the security providers, which must not stall an event loop.
    newMac(accepted.get(0));
    return new ClusterTokens(BEARER + tokens.get(0), accepted, optional);
  }

  /**
   * Those tokens that an invalid file still has, outside a comment. If none is left, the node
   * accepts none. It keeps its header then, because a node without one needs no token from others.
   *
   * <p>A missing or empty file revokes nothing. No cluster works without a token, so that is an
   * accident, which must not cut the nodes off from each other.
   */
  ClusterTokens retain(String text) {
    if (text.isBlank()) {
      return this;
    }
    List<String> words =
        text.lines().map(Comments::strip).flatMap(NO_TOKEN::splitAsStream).distinct().toList();
    List<String> tokens = words.stream().filter(word -> accepted.contains(hash(word))).toList();
    List<Hash> retained = tokens.stream().map(ClusterTokens::hash).toList();
    boolean stillOptional = optional && words.contains(OPTIONAL);
    if (tokens.isEmpty() || retained.contains(accepted.get(0))) {
      return new ClusterTokens(
          header, accepted.stream().filter(retained::contains).toList(), stillOptional);
    }
    return new ClusterTokens(BEARER + tokens.get(0), retained, stillOptional);
  }

  private static Hash hash(String token) {
    byte[] bytes = ascii(token);
    return Secrets.hash(bytes, 0, bytes.length);
  }

  /** Signs an IP address with the token that this node sends; empty if there is no token. */
  String sign(String address) {
    return accepted.isEmpty() ? "" : signature(accepted.get(0), address);
  }

  boolean verifies(String address, String signature) {
    byte[] presented = ascii(signature);
    return accepted.stream()
        .anyMatch(token -> MessageDigest.isEqual(ascii(signature(token, address)), presented));
  }

  /** HMAC-SHA-256-128 of the address, with the hash of the token as its key. */
  private static String signature(Hash token, String address) {
    return HexFormat.of().formatHex(newMac(token).doFinal(ascii(address)), 0, SIGNATURE_BYTES);
  }

  private static Mac newMac(Hash token) {
    try {
      Mac mac = Mac.getInstance(MAC_ALGORITHM);
      mac.init(new SecretKeySpec(token.bytes(), MAC_ALGORITHM));
      return mac;
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("every Java platform has " + MAC_ALGORITHM, missing);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
