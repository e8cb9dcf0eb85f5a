package io.quorate.node.config;

import io.quorate.access.Credentials;
import io.quorate.access.Credentials.Tls;
import io.quorate.audit.AuditPrefixes;
import io.quorate.core.data.Key;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import io.quorate.log.storage.UnsecuredStart;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses the variables for TLS, the cluster token and client accounts. */
final class AccessVariables {

  /** Every write is compared with each prefix. */
  private static final int MAX_AUDIT_PREFIXES = 64;

  private AccessVariables() {}

  static Credentials.Settings read(Environment environment) throws InvalidVariableException {
    Optional<Path> certificate = environment.credentialPath(Variable.TLS_CERT);
    Optional<Path> key = environment.credentialPath(Variable.TLS_KEY);
    if (certificate.isPresent() != key.isPresent()) {
      throw new InvalidVariableException(
          certificate.isPresent() ? Variable.TLS_KEY : Variable.TLS_CERT, "");
    }
    Tls tls = tls(environment, certificate.isPresent());
    Optional<Path> authority = environment.credentialPath(Variable.TLS_CA);
    Optional<Path> tokens = environment.credentialPath(Variable.CLUSTER_TOKEN_FILE);
    String token = environment.get(Variable.CLUSTER_TOKEN).orElse("");
    if (tokens.isPresent() && !token.isEmpty()) {
      throw new InvalidVariableException(Variable.CLUSTER_TOKEN_FILE, tokens.get().toString());
    }
    Optional<Path> accounts = environment.credentialPath(Variable.AUTH_FILE);
    boolean authenticatesNodes =
        tokens.isPresent() || !token.isEmpty() || (tls != Tls.OFF && authority.isPresent());
    if (accounts.isPresent() && !authenticatesNodes) {
      // Anyone who can impersonate a node can read and change everything.
      throw new InvalidVariableException(Variable.AUTH_FILE, accounts.get().toString());
    }
    boolean tlsEnabled = tls != Tls.OFF;
    return new Credentials.Settings(
        tls,
        tlsEnabled ? certificate.orElse(null) : null,
        tlsEnabled ? key.orElse(null) : null,
        authority.orElse(null),
        token,
        tokens.orElse(null),
        accounts.orElse(null));
  }

  static UnsecuredStart unsecuredStart(Environment environment) throws InvalidVariableException {
    String text = environment.text(Variable.UNSECURED_START);
    return UnsecuredStart.parse(text)
        .orElseThrow(() -> new InvalidVariableException(Variable.UNSECURED_START, text));
  }

  static AuditPrefixes auditPrefixes(Environment environment) throws InvalidVariableException {
    String text = environment.get(Variable.AUDIT_PREFIXES).orElse("");
    if (text.isEmpty()) {
      return AuditPrefixes.NONE;
    }
    if (text.equals("*")) {
      return AuditPrefixes.ALL;
    }
    if (text.contains("*") || text.contains("\"")) {
      // Taken literally, a pattern such as config/* would silently audit nothing.
      throw new InvalidVariableException(
          Variable.AUDIT_PREFIXES,
          text,
          "* alone, or prefixes without wildcards or quotes, such as config/,locks/");
    }
    ValidationErrors errors = new ValidationErrors();
    List<Key> prefixes = new ArrayList<>();
    for (String prefix : text.split(",", -1)) {
      prefixes.add(PercentEncoding.key(prefix.strip().getBytes(StandardCharsets.UTF_8), errors));
    }
    if (errors.any() || prefixes.size() > MAX_AUDIT_PREFIXES) {
      throw new InvalidVariableException(Variable.AUDIT_PREFIXES, text);
    }
    // A space may be part of a prefix, separate two, or precede a comment. All three are audited.
    for (String word : InlineComment.removeFrom(text).split("[,\\s]+", -1)) {
      if (!word.isEmpty()) {
        prefixes.add(PercentEncoding.key(word.getBytes(StandardCharsets.UTF_8), errors));
      }
    }
    return new AuditPrefixes(prefixes.stream().distinct().toList());
  }

  private static Tls tls(Environment environment, boolean hasCertificate)
      throws InvalidVariableException {
    Optional<String> given = environment.get(Variable.TLS);
    if (given.isEmpty()) {
      return hasCertificate ? Tls.REQUIRED : Tls.OFF;
    }
    for (Tls tls : Tls.values()) {
      if (tls.name().equals(given.get().toUpperCase(Locale.ROOT))
          && (hasCertificate || tls == Tls.OFF)) {
        return tls;
      }
    }
    throw new InvalidVariableException(Variable.TLS, given.get());
  }
}
