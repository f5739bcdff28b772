package io.registrar.cli.credential;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.Verb;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.internal.tools.login.Login;
import io.registrar.internal.tools.login.Role;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.SyncFailedException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCrypt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar credential}: adds logins to the masters' credentials file. */
@Command(
    name = "credential",
    sortOptions = false,
    description = {
      "Creates logins for agents, programs and people, for masters started with"
          + " --credentials=PATH.",
      "For each NAME, generates a random 256-bit secret, adds only its SHA-256 hash to"
          + " the file, and prints 'NAME SECRET'. Save that line in the client's --credential"
          + " file.",
      "Masters reload the file within two seconds. A name may have several lines, so"
          + " its old secret stays valid during a rotation; --replace removes the old lines."
    })
public final class CredentialVerb extends Verb {
  private static final String INPUT = "-";
  private static final String FOR_OTHERS = " for-others";
  private static final int MAX_PASSWORD_BYTES = 72; // bcrypt's input limit
  private static final int MIN_PASSWORD_LENGTH = 8;

  @Parameters(
      arity = "1..*",
      paramLabel = "NAME",
      description =
          "The login name; for an agent, its id. '-' reads one name per line from standard input.")
  private List<String> names = List.of();

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description =
          "agent (registers only itself), reader, operator (changes records) or"
              + " administrator (also changes members). Default: the rights that NAME has, or agent.")
  private @Nullable String role;

  @Option(
      names = "--file",
      required = true,
      paramLabel = "PATH",
      description = "The masters' credentials file; created if missing.")
  private Path file = Path.of("credentials");

  @Option(
      names = "--password",
      description = "Uses a password instead of a secret, read from a prompt or standard input.")
  private boolean password;

  @Option(
      names = "--certificate",
      description = "Authenticates by a client certificate with this common name, not a secret.")
  private boolean certificate;

  @Option(
      names = "--for_others",
      description = "Allows acting for the user named in X-Registrar-Principal; for gateways.")
  private boolean forOthers;

  @Option(names = "--replace", description = "Removes the existing lines for these names.")
  private boolean replace;

  public CredentialVerb() {}

  @Override
  public Integer call() throws CannotRunException {
    requireKnownRole();
    if (password && certificate) {
      throw misused("--password and --certificate exclude each other");
    }
    try {
      List<String> all = names.equals(List.of(INPUT)) ? readLines() : names;
      if (password && all.size() != 1) {
        throw misused("--password is for one name");
      }
      if (all.contains("")) {
        throw misused("a NAME must not be empty");
      }
      Map<String, String> proofs = new LinkedHashMap<>();
      List<String> secrets = new ArrayList<>();
      for (String name : new LinkedHashSet<>(all)) {
        proofs.put(name, proof(Login.encoded(name), secrets));
      }
      new CredentialsFileEditor(file)
          .change(
              lines -> with(lines, proofs),
              () -> {
                secrets.forEach(out()::println);
                return !out().checkError();
              });
      return ExitStatus.OK.status();
    } catch (SyncFailedException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e);
    } catch (IOException | IllegalArgumentException e) {
      throw new CannotRunException("no credential was added to " + file + ": " + e, e);
    }
  }

  /** Adds a line for each name. Masters refuse a file that gives one name different rights. */
  private List<String> with(List<String> lines, Map<String, String> proofs) {
    List<String> all = new ArrayList<>();
    Map<String, String> had = new HashMap<>();
    for (String line : lines) {
      String[] words = line.strip().split("\\s+");
      String name = words.length < 3 || words[0].startsWith("#") ? "" : Login.decoded(words[0]);
      if (proofs.containsKey(name)) {
        had.putIfAbsent(name, words[1] + (words.length > 3 ? FOR_OTHERS : ""));
      }
      if (!replace || !proofs.containsKey(name)) {
        all.add(line);
      }
    }
    proofs.forEach(
        (name, proof) -> {
          String base = role == null ? had.getOrDefault(name, "agent") : role;
          String plain = base.replace(FOR_OTHERS, "");
          String suffix = forOthers || base.endsWith(FOR_OTHERS) ? FOR_OTHERS : "";
          if (!replace && had.containsKey(name) && !had.get(name).equals(plain + suffix)) {
            throw misused(name + " is '" + had.get(name) + "'; to change that, give --replace");
          }
          all.add(Login.encoded(name) + " " + plain + " " + proof + suffix);
        });
    return all;
  }

  private void requireKnownRole() {
    try {
      if (role != null) {
        Role.parse("--role", role);
      }
    } catch (IllegalArgumentException e) {
      throw misused(String.valueOf(e.getMessage()));
    }
  }

  private String proof(String name, List<String> secrets) throws IOException {
    if (certificate) {
      return "certificate";
    }
    if (password) {
      return BCrypt.hashpw(readPassword(), BCrypt.gensalt());
    }
    String secret = DrawnSecret.draw();
    secrets.add(name + " " + secret);
    return DrawnSecret.kept(secret);
  }

  private String readPassword() throws IOException {
    Console console = System.console();
    char[] typed = console == null ? null : console.readPassword("Password: ");
    List<String> lines = console == null ? readLines() : List.of();
    String given = typed != null ? new String(typed) : lines.isEmpty() ? "" : lines.get(0);
    if (given.length() < MIN_PASSWORD_LENGTH
        || given.getBytes(StandardCharsets.UTF_8).length > MAX_PASSWORD_BYTES) {
      throw misused(
          "a password must be "
              + MIN_PASSWORD_LENGTH
              + " characters to "
              + MAX_PASSWORD_BYTES
              + " bytes long");
    }
    return given;
  }

  private static List<String> readLines() throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    return in.lines().filter(line -> !line.isBlank()).toList();
  }
}
