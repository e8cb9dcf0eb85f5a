package io.quorate.access;

import io.quorate.command.credentials.CertifiedKey;
import io.quorate.command.credentials.UnusableFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds a node's TLS contexts from the texts of its files, at the start and after each change. */
final class TlsLoader implements WatchedFiles.Parser<TlsContexts> {
  private static final Logger LOG = LoggerFactory.getLogger(TlsLoader.class);

  private final Credentials.Settings settings;

  /** Null if other nodes do not use TLS to this one, or its name is unknown. */
  private final @Nullable String host;

  /**
   * Whether to refuse a certificate without the host: it is certainly needed, or the previous
   * certificate had it.
   */
  private boolean requiresHost;

  TlsLoader(Credentials.Settings settings, @Nullable OwnName name) {
    this.settings = settings;
    boolean mutual = settings.authority() != null;
    boolean used = mutual || settings.tls() == Credentials.Tls.REQUIRED;
    this.host = name == null || !used ? null : TlsContexts.certifiedName(name.host());
    this.requiresHost = name != null && name.certain() && mutual;
  }

  @Override
  public TlsContexts parse(List<String> texts) throws UnusableFileException {
    TlsContexts contexts =
        TlsContexts.of(
            settings.certificate() == null
                ? null
                : CertifiedKey.read("TLS_CERT", texts.get(0), "TLS_KEY", texts.get(1)),
            settings.authority() == null
                ? List.of()
                : CertifiedKey.certificates("TLS_CA", texts.get(texts.size() - 1)),
            host);
    String problem = contexts.nameProblem();
    if (problem == null) {
      requiresHost = true;
    } else if (requiresHost) {
      throw new UnusableFileException(problem);
    } else {
      LOG.warn(problem);
    }
    return contexts;
  }
}
