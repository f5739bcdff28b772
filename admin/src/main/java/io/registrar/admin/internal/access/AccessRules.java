package io.registrar.admin.internal.access;

import io.registrar.spi.OptionSpelling;
import java.util.Optional;
import java.util.Set;

/**
 * The HTTP access control settings.
 *
 * @param credentials the credentials file
 * @param enforced the permissions that are enforced
 * @param administration where unauthenticated administrative requests may come from
 * @param hosts the allowed host names; empty allows any
 * @param tls the TLS files
 * @param plain whether requests without TLS are accepted
 * @param spelling how refusals name an option
 */
public record AccessRules(
    Optional<CredentialsFile> credentials,
    Set<Permission> enforced,
    Administration administration,
    Set<String> hosts,
    Optional<TlsFiles> tls,
    Plain plain,
    OptionSpelling spelling) {
  /** Allows every request. */
  public static final AccessRules OPEN =
      new AccessRules(
          Optional.empty(),
          Set.of(),
          Administration.ANYWHERE,
          Set.of(),
          Optional.empty(),
          Plain.ACCEPTED,
          OptionSpelling.FLAGS);

  /** Reloads the files, even if unchanged. If one is invalid, its previous content stays in use. */
  public void readAgain() {
    credentials.ifPresent(CredentialsFile::readAgain);
    tls.ifPresent(TlsFiles::readAgain);
  }

  /** Where unauthenticated administrative requests may come from. */
  public enum Administration {
    ANYWHERE,
    /** Only from the leader's machine. */
    LOCAL
  }

  /** Whether requests without TLS are accepted. */
  public enum Plain {
    ACCEPTED,
    REFUSED
  }
}
