package io.quorate.access;

import io.quorate.command.credentials.CertifiedKey;
import io.quorate.command.credentials.Pem;
import io.quorate.command.credentials.UnusableFileException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds a node's TLS contexts from the texts of its files, at the start and after each change. */
final class TlsLoader
    implements WatchedFiles.Parser<TlsContexts>, WatchedFiles.Revoker<TlsContexts> {
  private static final Logger LOG = LoggerFactory.getLogger(TlsLoader.class);

  private final Credentials.Settings settings;

  /** Null if other nodes do not use TLS to this one, or its name is unknown. */
  private final @Nullable String host;

  /**
   * Whether to refuse a certificate without the host: it is certainly needed, or the previous
   * certificate had it.
   */
  private boolean requiresHost;

  /** The node's certificate and key in the last valid files; null if it has none. */
  private @Nullable CertifiedKey validKey;

  /** The CAs in the last valid files. */
  private List<X509Certificate> validAuthorities = List.of();

  TlsLoader(Credentials.Settings settings, @Nullable OwnName name) {
    this.settings = settings;
    boolean mutual = settings.authority() != null;
    boolean used = mutual || settings.tls() == Credentials.Tls.REQUIRED;
    this.host = name == null || !used ? null : TlsContexts.certifiedName(name.host());
    this.requiresHost = name != null && name.certain() && mutual;
  }

  @Override
  public TlsContexts parse(List<String> texts) throws UnusableFileException {
    CertifiedKey key =
        settings.certificate() == null
            ? null
            : CertifiedKey.read("TLS_CERT", texts.get(0), "TLS_KEY", texts.get(1));
    List<X509Certificate> authorities =
        settings.authority() == null
            ? List.of()
            : CertifiedKey.certificates("TLS_CA", texts.get(texts.size() - 1));
    TlsContexts contexts = TlsContexts.of(key, authorities, host);
    String problem = contexts.nameProblem();
    if (problem == null) {
      requiresHost = true;
    } else if (requiresHost) {
      throw new UnusableFileException(problem);
    } else {
      LOG.warn(problem);
    }
    validKey = key;
    validAuthorities = authorities;
    return contexts;
  }

  /**
   * Stops trusting the CAs that TLS_CA no longer has, unless the node's own certificate needs one
   * of them: the files of a new CA and a new certificate may arrive one by one.
   */
  @Override
  public TlsContexts retain(TlsContexts valid, List<String> texts) {
    List<X509Certificate> authorities = new ArrayList<>(validAuthorities);
    boolean removed = authorities.retainAll(Pem.intactCertificates(texts.get(texts.size() - 1)));
    if (!removed || authorities.isEmpty()) {
      return valid;
    }
    try {
      return TlsContexts.of(validKey, authorities, host);
    } catch (UnusableFileException needsRemovedAuthority) {
      return valid;
    }
  }
}
