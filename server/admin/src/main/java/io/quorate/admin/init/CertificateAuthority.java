package io.quorate.admin.init;

import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.command.credentials.CertifiedKey;
import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.Pem;
import io.quorate.command.credentials.UnusableFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/**
 * A CA and its certificates in a directory.
 *
 * <pre>
 *  ca.pem, ca.key             the key is read only to issue a certificate
 *  FOLDER/cert.pem, key.pem
 *  FOLDER/names               the certificate's names, comma-separated; written last
 * </pre>
 */
final class CertificateAuthority {

  static final String CA_CERTIFICATE = "ca.pem";
  static final String CA_KEY = "ca.key";
  static final String CERTIFICATE = "cert.pem";
  static final String KEY = "key.pem";

  private static final String NAMES = "names";
  private static final int AUTHORITY_DAYS = 3650;
  private static final Duration RENEWAL_PERIOD = Duration.ofDays(30);

  /**
   * How to issue certificates.
   *
   * @param renew whether to replace certificates that are still good
   * @param newKeys whether a replaced certificate gets a new key
   */
  record Policy(int days, boolean renew, boolean newKeys) {}

  private final Path directory;
  private final Keytool keytool;
  private final Policy policy;

  CertificateAuthority(Path directory, Keytool keytool, Policy policy) {
    this.directory = directory;
    this.keytool = keytool;
    this.policy = policy;
  }

  void createIfMissing() throws IOException, GeneralSecurityException, CommandException {
    Path certificate = directory.resolve(CA_CERTIFICATE);
    if (!Files.exists(certificate)) {
      requireReplaceable(directory.resolve(CA_KEY), certificate);
      CertifiedKey authority = keytool.newAuthority(Math.max(AUTHORITY_DAYS, policy.days() + 1));
      SecretFolders.createPrivate(directory);
      SavedFile.writeSecret(directory.resolve(CA_KEY), Pem.encode(authority.key()));
      SavedFile.writePublic(certificate, Pem.encode(authority.chain().get(0)));
    }
  }

  /** The names of the folder's certificate; empty if it has none. */
  static List<String> namesIn(Path folder) throws UnusableFileException, CommandException {
    Path file = folder.resolve(NAMES);
    return Files.exists(file) ? Host.names(read(file).strip()) : List.of();
  }

  /** Gives the folder a certificate for these names, unless it has a good one, and says which. */
  String certify(Path folder, List<String> names)
      throws IOException, GeneralSecurityException, UnusableFileException, CommandException {
    Path certificate = folder.resolve(CERTIFICATE);
    Path key = folder.resolve(KEY);
    boolean hasBoth = Files.exists(certificate) && Files.exists(key);
    if (hasBoth && !policy.renew() && names.equals(namesIn(folder)) && isGood(certificate)) {
      return "certificate kept, " + validity(certificate);
    }
    CertifiedKey issued;
    boolean keepsKey = hasBoth && !policy.newKeys();
    if (keepsKey) {
      // Not CertifiedKey.read, which refuses an expired certificate.
      var earlier = new CertifiedKey(certificates(certificate), Pem.privateKey(read(key)));
      issued = keytool.reissue(authority(), earlier, names, policy.days());
    } else {
      requireReplaceable(key, certificate);
      issued = keytool.issue(authority(), names, policy.days());
      SecretFolders.createPublic(folder);
      Files.deleteIfExists(certificate); // an interruption must not leave a pair that differs
      SavedFile.writeSecret(key, Pem.encode(issued.key()));
    }
    SavedFile.writePublic(certificate, Pem.encode(issued.chain().get(0)));
    SavedFile.writePublic(folder.resolve(NAMES), String.join(",", names) + "\n");
    return (keepsKey ? "certificate renewed, " : "new key and certificate, ")
        + validity(certificate);
  }

  private void requireReplaceable(Path key, Path certificate) throws CommandException {
    if (Files.exists(key) && !policy.newKeys()) {
      throw CommandException.failed(
          certificate + " is missing: put it back, or replace " + key + " with --new-keys");
    }
  }

  private CertifiedKey authority() throws UnusableFileException {
    Path certificate = directory.resolve(CA_CERTIFICATE);
    Path key = directory.resolve(CA_KEY);
    if (!Files.exists(key)) {
      throw new UnusableFileException(key + " is missing: put it back to issue a certificate");
    }
    return CertifiedKey.read(certificate.toString(), read(certificate), key.toString(), read(key));
  }

  private boolean isGood(Path file) throws UnusableFileException {
    X509Certificate certificate = certificates(file).get(0);
    return certificate.getNotAfter().toInstant().isAfter(Instant.now().plus(RENEWAL_PERIOD))
        && issuersOf(certificate).findAny().isPresent();
  }

  private Stream<X509Certificate> issuersOf(X509Certificate certificate)
      throws UnusableFileException {
    return certificates(directory.resolve(CA_CERTIFICATE)).stream()
        .filter(issuer -> CertifiedKey.isIssuer(issuer, certificate));
  }

  private String validity(Path file) throws UnusableFileException {
    X509Certificate certificate = certificates(file).get(0);
    Instant end = certificate.getNotAfter().toInstant();
    return "valid until "
        + issuersOf(certificate)
            .map(issuer -> issuer.getNotAfter().toInstant())
            .max(Instant::compareTo)
            .filter(end::isAfter)
            .map(earlier -> date(earlier) + ", when the CA expires: replace the CA before then")
            .orElse(date(end));
  }

  private static String date(Instant instant) {
    return LocalDate.ofInstant(instant, ZoneOffset.UTC).toString();
  }

  private static List<X509Certificate> certificates(Path file) throws UnusableFileException {
    return CertifiedKey.certificates(file.toString(), read(file));
  }

  private static String read(Path file) throws UnusableFileException {
    return FileText.read("--dir", file);
  }
}
