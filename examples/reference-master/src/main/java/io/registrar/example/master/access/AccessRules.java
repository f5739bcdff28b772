package io.registrar.example.master.access;

import java.util.Optional;
import java.util.Set;

/**
 * Who is let in over HTTP, and how.
 *
 * @param credentials the file with those who can log in
 * @param insisted the rights without which nobody is let in
 * @param administration from where members are changed by somebody who has not logged in
 * @param hosts the names that this master goes by; if there are none, any
 * @param tls what it takes for TLS
 * @param plain whether requests without TLS are taken
 */
public record AccessRules(
    Optional<CredentialsFile> credentials,
    Set<Permission> insisted,
    Administration administration,
    Set<String> hosts,
    Optional<TlsFiles> tls,
    Plain plain) {
  /** Everybody who reaches the master is let in. */
  public static final AccessRules OPEN =
      new AccessRules(
          Optional.empty(),
          Set.of(),
          Administration.ANYWHERE,
          Set.of(),
          Optional.empty(),
          Plain.TAKEN);

  /** Reads the files now, changed or not; what cannot be used leaves what was read before. */
  public void readAgain() {
    credentials.ifPresent(CredentialsFile::readAgain);
    tls.ifPresent(TlsFiles::readAgain);
  }

  /** From where members are changed by somebody who has not logged in. */
  public enum Administration {
    ANYWHERE,
    /** From the machine of the master that leads. */
    LOCAL
  }

  /** What becomes of requests without TLS. */
  public enum Plain {
    TAKEN,
    REFUSED
  }
}
