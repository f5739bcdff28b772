package io.registrar.internal.tools.login;

import io.registrar.internal.base.net.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A client's credentials and TLS settings. A standby can redirect to any address, so the secret is
 * sent only to configured addresses and below their paths, or to servers verified by the configured
 * CA.
 */
public final class MasterAccess {
  private final Set<String> given;
  private final Login login;
  private final boolean certified;

  /** Null while it is the JDK's default, and nobody has needed it. */
  private volatile @Nullable SSLContext tls;

  private MasterAccess(
      Set<String> given, Login login, boolean certified, @Nullable SSLContext tls) {
    this.given = given;
    this.login = login;
    this.certified = certified;
    this.tls = tls;
  }

  /**
   * The client's credential and TLS files.
   *
   * @param credential names and secrets, see {@link Login}
   * @param authority the masters' CA certificate, in PEM
   * @param certificate the client's own, in PEM
   * @param key its private key
   */
  public record Files(
      @Nullable Path credential,
      @Nullable Path authority,
      @Nullable Path certificate,
      @Nullable Path key) {
    /** No files. */
    public static final Files NONE = new Files(null, null, null, null);
  }

  /**
   * Reads the files.
   *
   * @param masters the addresses that were given
   * @param environment the fallback source of a credential
   * @throws IOException if a file cannot be used; the message says which
   */
  public static MasterAccess open(
      Collection<URI> masters, Files files, Map<String, String> environment) throws IOException {
    // The JDK's messages for these two exceptions are only the file's name.
    try {
      return read(masters, files, environment);
    } catch (NoSuchFileException e) {
      throw new IOException("cannot read " + e.getFile() + ": no such file", e);
    } catch (AccessDeniedException e) {
      throw new IOException("cannot read " + e.getFile() + ": permission denied", e);
    }
  }

  private static MasterAccess read(
      Collection<URI> masters, Files files, Map<String, String> environment) throws IOException {
    Path certificate = files.certificate();
    Path key = files.key();
    if ((certificate == null) != (key == null)) {
      throw new IOException("a certificate and its key must be given together");
    }
    Optional<KeyStore> own =
        certificate == null || key == null
            ? Optional.empty()
            : Optional.of(Pem.identity(certificate, key));
    return new MasterAccess(
        masters.stream().map(MasterAccess::folder).collect(Collectors.toUnmodifiableSet()),
        Login.read(Optional.ofNullable(files.credential()), environment),
        files.authority() != null,
        files.authority() == null
                && own.isEmpty()
                && masters.stream().allMatch(it -> "http".equals(it.getScheme()))
            ? null
            : Pem.client(Optional.ofNullable(files.authority()), own));
  }

  /** The {@code Authorization} header for a request, if this address is trusted. */
  public Optional<String> authorization(URI at) {
    return isTrusted(at) ? login.header() : Optional.empty();
  }

  /** The same for a given name, falling back to the first credential. */
  public Optional<String> authorization(URI at, String name) {
    return isTrusted(at) ? login.header(name) : Optional.empty();
  }

  /** Whether a secret is configured but withheld from this address. */
  public boolean keepsBack(URI at) {
    return !isTrusted(at) && login.header().isPresent();
  }

  /** The TLS context for connections to the masters. */
  public SSLContext tls() {
    SSLContext context = tls;
    if (context == null) {
      try {
        context = Pem.client(Optional.empty(), Optional.empty());
      } catch (IOException e) {
        throw new UncheckedIOException(e.getMessage(), e);
      }
      tls = context;
    }
    return context;
  }

  private boolean isTrusted(URI at) {
    return given.stream().anyMatch(folder(at)::startsWith)
        || certified && "https".equalsIgnoreCase(at.getScheme());
  }

  private static String folder(URI address) {
    String path = address.normalize().getRawPath() + "/";
    return address.getScheme() + "://" + address.getAuthority() + path.replaceFirst("/+$", "/");
  }
}
