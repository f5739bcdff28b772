package io.registrar.zookeeper.internal.client;

import io.registrar.internal.base.backend.DoubtfulValue;
import io.registrar.internal.base.option.UseOtherOptionException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which ensemble, and where in it: {@code zk://[user:password@]host:port,host:port/path}. Its
 * string form never shows the password.
 *
 * @param servers {@code host:port}, separated by commas
 * @param path the parent node of the registries, such as {@code /masters}, or {@code /}
 * @param credentials if the URL contains any
 */
public record ZooKeeperUrl(String servers, String path, Optional<DigestCredentials> credentials)
    implements DoubtfulValue {
  private static final Pattern FORM = Pattern.compile("zk://(?:([^/]*)@)?([^@/]+)(/.*)?");
  private static final Pattern SERVER =
      Pattern.compile("(?:[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+\\])(?::(\\d{1,5}))?");
  private static final int MAX_PORT = 65_535;
  private static final Pattern PATH = Pattern.compile("/|(?:/[A-Za-z0-9._@:+=,-]+)+");

  /**
   * Reads an address; a port that is left out is 2181. In the password, {@code %40} stands for @,
   * and {@code %25} for % where two digits of a hexadecimal number follow.
   *
   * @throws IllegalArgumentException if it is malformed; the message does not show the password
   */
  public static ZooKeeperUrl parse(String text) {
    Matcher form = FORM.matcher(text.strip());
    if (!form.matches()) {
      throw new IllegalArgumentException(
          "an address such as zk://host1:2181,host2:2181/path is needed, with user:password@ before"
              + " the hosts where there are credentials; got "
              + withoutPassword(text));
    }
    for (String server : form.group(2).split(",", -1)) {
      Matcher parts = SERVER.matcher(server);
      if (!parts.matches()
          || parts.group(1) != null && Integer.parseInt(parts.group(1)) > MAX_PORT) {
        if (form.group(1) == null && text.contains("@")) { // it may be part of a password
          throw new IllegalArgumentException(
              "a / in the user or the password is written %2F in " + withoutPassword(text));
        }
        throw new IllegalArgumentException(
            "'" + server + "' is not host:port in " + withoutPassword(text));
      }
    }
    return new ZooKeeperUrl(
        form.group(2),
        readPath(form.group(3)),
        Optional.ofNullable(form.group(1)).map(ZooKeeperUrl::user));
  }

  @Override
  public Optional<String> doubt() {
    return ServersInPath.of(this).map(ServersInPath::explanation);
  }

  @Override
  public String toString() {
    return "zk://" + servers + path;
  }

  /** A percent sign that does not start an escape is literal. */
  private static DigestCredentials user(String text) {
    String escaped = text.replace("+", "%2B").replaceAll("%(?![0-9A-Fa-f]{2})", "%25");
    String user = URLDecoder.decode(escaped, StandardCharsets.UTF_8);
    if (user.contains("\uFFFD")) {
      throw new UseOtherOptionException(
          "a percent escape in the password is not valid UTF-8; write %25 for a literal percent"
              + " sign, or give a {zk_credentials_file}");
    }
    return DigestCredentials.parse(user);
  }

  private static String readPath(String given) {
    String path = given == null || given.isEmpty() ? "/" : given;
    path = path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    boolean dots = path.contains("/./") || path.contains("/../") || path.matches(".*/\\.{1,2}");
    if (!PATH.matcher(path).matches() || dots) {
      throw new IllegalArgumentException(
          "a path consists of names of A-Z a-z 0-9 . _ @ : + = , - after slashes; got '"
              + path
              + "'");
    }
    if (path.equals("/zookeeper") || path.startsWith("/zookeeper/")) {
      throw new IllegalArgumentException(
          "/zookeeper is reserved by ZooKeeper; choose another path");
    }
    return path;
  }

  private static String withoutPassword(String text) {
    int at = text.lastIndexOf('@');
    return at < 0 ? "'" + text + "'" : "'zk://...@" + text.substring(at + 1) + "'";
  }
}
