package io.registrar.admin.internal.access;

import io.registrar.internal.base.disk.SavedText;
import io.registrar.internal.tools.login.Login;
import io.registrar.internal.tools.login.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed credentials file. Each line is {@code NAME ROLE PROOF}, followed by {@code for-others}
 * if the name may act on behalf of others. A name may have several lines during secret rotation.
 */
final class Credentials {
  private static final String FOR_OTHERS = "for-others";

  private final Map<String, List<Entry>> byName = new HashMap<>();
  private final Map<String, Identity> bySecret = new HashMap<>();

  private boolean passwords;

  private Credentials() {}

  /** One line. */
  record Entry(Identity identity, CredentialHash proof) {}

  static Credentials none() {
    return new Credentials();
  }

  /**
   * Reads a file.
   *
   * @throws IOException if it cannot be read, or a line is malformed; the message names the line
   *     but no secret
   */
  static Credentials read(Path file) throws IOException {
    Credentials credentials = new Credentials();
    List<String> lines = SavedText.lines(file);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        try {
          credentials.add(entry(line.split("\\s+")));
        } catch (IllegalArgumentException e) {
          throw new IOException("line " + (i + 1) + " of " + file + ": " + e.getMessage(), e);
        }
      }
    }
    return credentials;
  }

  private static Entry entry(String[] words) {
    if (words.length < 3 || words.length > 4 || words.length == 4 && !words[3].equals(FOR_OTHERS)) {
      throw new IllegalArgumentException(
          "expected NAME ROLE PROOF, followed by " + FOR_OTHERS + " or nothing");
    }
    return new Entry(
        new Identity(
            Login.decoded(words[0]),
            Role.parse("the role", words[1]),
            words.length == 4 ? Identity.Speaks.FOR_OTHERS : Identity.Speaks.FOR_ITSELF),
        CredentialHash.read(words[2]));
  }

  private void add(Entry entry) {
    List<Entry> same = byName.computeIfAbsent(entry.identity().name(), name -> new ArrayList<>(1));
    if (!same.isEmpty() && !same.get(0).identity().equals(entry.identity())) {
      throw new IllegalArgumentException(
          "'"
              + entry.identity().name()
              + "' has other rights on an earlier line; one name has one role");
    }
    same.add(entry);
    passwords |= entry.proof() instanceof CredentialHash.Password;
    if (entry.proof() instanceof CredentialHash.Generated generated) {
      bySecret.put(key(generated.hash()), entry.identity());
    }
  }

  /** Whether any entry has a password. */
  boolean hasPasswords() {
    return passwords;
  }

  /** All names in the file. */
  Set<String> names() {
    return byName.keySet();
  }

  /** The identity with this name. */
  Optional<Identity> identity(String name) {
    return named(name).stream().findFirst().map(Entry::identity);
  }

  /** The lines of a name. */
  List<Entry> named(String name) {
    return byName.getOrDefault(name, List.of());
  }

  /** Looks up a generated secret by its hash, so the lookup reveals nothing about the secret. */
  Optional<Identity> findBySecretHash(byte[] hash) {
    return Optional.ofNullable(bySecret.get(key(hash)));
  }

  private static String key(byte[] hash) {
    return new String(hash, StandardCharsets.ISO_8859_1);
  }
}
