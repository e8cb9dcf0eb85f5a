package io.quorate.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tokens and their hashes. A token has 256 random bits, so an unsalted SHA-256 reveals nothing, and
 * is cheap enough to compute for every new connection.
 *
 * <pre>
 *  token   "quorate_" 43 letters, digits, "-" or "_"
 *  hash    "sha256:" 64 hexadecimal digits
 * </pre>
 */
public final class Secrets {

  private static final int RANDOM_BYTES = 32;
  private static final String TOKEN_PREFIX = "quorate_";
  private static final String HASH_PREFIX = "sha256:";
  private static final Pattern HASH = Pattern.compile(HASH_PREFIX + "([0-9a-fA-F]{64})");

  private Secrets() {}

  /** The SHA-256 of a token. */
  @SuppressWarnings("ArrayRecordComponent") // compared by its content
  record Hash(byte[] bytes) {

    @Override
    public boolean equals(Object other) {
      return other instanceof Hash hash && MessageDigest.isEqual(bytes, hash.bytes);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }
  }

  public static String newToken() {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return TOKEN_PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  /** The hash of a token in the format of AUTH_FILE. */
  public static String hashed(String token) {
    byte[] bytes = token.getBytes(StandardCharsets.UTF_8);
    return HASH_PREFIX + HexFormat.of().formatHex(hash(bytes, 0, bytes.length).bytes());
  }

  static Hash hash(byte[] bytes, int from, int to) {
    MessageDigest digest = sha256();
    digest.update(bytes, from, to - from);
    return new Hash(digest.digest());
  }

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }

  /** All hashes in a text. */
  static List<Hash> findAll(String text) {
    return HASH.matcher(text).results().flatMap(hash -> parse(hash.group()).stream()).toList();
  }

  static Optional<Hash> parse(String text) {
    var hash = HASH.matcher(text);
    return hash.matches()
        ? Optional.of(new Hash(HexFormat.of().parseHex(hash.group(1))))
        : Optional.empty();
  }
}
