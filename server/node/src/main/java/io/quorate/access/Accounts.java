package io.quorate.access;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.quorate.access.Secrets.Hash;
import io.quorate.command.TextInput;
import io.quorate.command.credentials.UnusableFileException;
import io.quorate.core.data.Key;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The client accounts of a node, from AUTH_FILE.
 *
 * <pre>
 *  # name   hash of the token   role    key prefix, percent-encoded as in a URL
 *  shop     sha256:9f86d08...   write   shop/
 *  grafana  sha256:60303ae...   metrics
 * </pre>
 */
public final class Accounts {

  private static final String EXPECTED_FORMAT =
      "; takes a name, the hash of a token, a role and an optional key prefix, as ./quorate"
          + " token prints them";

  private static final Pattern SPACES = Pattern.compile("\\s+");
  private static final Pattern NAME = Pattern.compile("[!-~&&[^:#]][!-~&&[^:]]{0,63}");

  private final Map<Hash, Login> logins = new HashMap<>();

  /** Parses the content of AUTH_FILE. */
  static Accounts read(String text) throws UnusableFileException {
    Accounts accounts = new Accounts();
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      String stripped = line.strip();
      if (!stripped.isEmpty() && !stripped.startsWith("#")) {
        String error = accounts.add(SPACES.split(stripped));
        if (error != null) {
          throw new UnusableFileException(
              "AUTH_FILE: line " + number + ": " + error + EXPECTED_FORMAT);
        }
      }
    }
    return accounts;
  }

  /**
   * Those accounts whose hash is still on a line of an invalid file, outside a comment. A valid
   * line can reduce the rights of its account, but not extend them.
   */
  Accounts retain(String text) {
    Accounts retained = new Accounts();
    for (String line : text.lines().toList()) {
      for (Hash hash : Secrets.findAll(Comments.strip(line))) {
        Login earlier = logins.get(hash);
        if (earlier != null) {
          retained.logins.put(hash, earlier);
        }
      }
    }
    for (String line : text.lines().toList()) {
      ofLine(line)
          .logins
          .forEach(
              (hash, edited) ->
                  retained.logins.computeIfPresent(hash, (same, login) -> lesser(login, edited)));
    }
    return retained;
  }

  /** The account of a line that is valid, at least without its comment; otherwise none. */
  private static Accounts ofLine(String line) {
    Accounts account = new Accounts();
    if (account.add(SPACES.split(line.strip())) != null) {
      account.add(SPACES.split(Comments.strip(line)));
    }
    return account;
  }

  /** The login whose rights the other has too; null if each has a right that the other lacks. */
  private static @Nullable Login lesser(Login earlier, Login edited) {
    if (edited.hasRightsOf(earlier)) {
      return earlier;
    }
    return earlier.hasRightsOf(edited) ? edited : null;
  }

  /** Throws if a node would reject a file with this content. */
  public static void checkFile(String text) throws UnusableFileException {
    read(text);
  }

  /** Throws if a node would reject this line. */
  public static void check(String line) throws UnusableFileException {
    String error =
        line.lines().count() > 1
            ? "the name, the role or the key prefix has a line break; remove it"
            : new Accounts().add(SPACES.split(line));
    if (error != null) {
      throw new UnusableFileException(error);
    }
  }

  /**
   * Adds an account, and returns the error or null. The error never quotes the second field, which
   * may be a token pasted instead of its hash.
   */
  private @Nullable String add(String[] fields) {
    if (fields.length < 3 || fields.length > 4) {
      return "the line has " + fields.length + " fields";
    }
    String name = fields[0];
    Optional<Hash> hash = Secrets.parse(fields[1]);
    Optional<Role> role = Role.parse(fields[2]);
    if (!NAME.matcher(name).matches()) {
      return "the name must be 1 to 64 visible ASCII characters, without a colon or a leading #";
    }
    if (hash.isEmpty()) {
      return "the second field is not a token hash, which is sha256: followed by 64 hexadecimal digits";
    }
    if (role.isEmpty()) {
      return "got the role " + fields[2] + ", takes metrics, read, write or admin";
    }
    String prefix = fields.length == 4 ? decoded(fields[3]) : "";
    if (prefix == null) {
      return "the key prefix is not percent-encoded";
    }
    if (prefix.contains(TextInput.UNDECODABLE)) {
      return "the key prefix is not UTF-8: save the file, and percent-encode the prefix, in UTF-8";
    }
    boolean usesKeys = role.get() == Role.READ || role.get() == Role.WRITE;
    if (!prefix.isEmpty() && !usesKeys) {
      return role.get().label() + " cannot be restricted to a key prefix";
    }
    Login login = new Login(name, role.get(), false, Key.of(prefix), fields[1]);
    return logins.putIfAbsent(hash.get(), login) == null ? null : "an earlier line has this hash";
  }

  private static @Nullable String decoded(String prefix) {
    try {
      return QueryStringDecoder.decodeComponent(prefix.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }

  @Nullable Login find(Hash token) {
    return logins.get(token);
  }

  boolean has(Login login) {
    return Secrets.parse(login.hash()).map(logins::get).filter(login::equals).isPresent();
  }
}
