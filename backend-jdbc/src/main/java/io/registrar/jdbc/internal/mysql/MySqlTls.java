package io.registrar.jdbc.internal.mysql;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a URL says about TLS, in the words of any driver or client. Both drivers ignore parameters
 * that they do not know, and would then connect in clear text.
 *
 * @param parameters as in the URL, such as {@code useSSL=true}
 */
record MySqlTls(List<String> parameters) {
  private static final Set<String> SWITCHES =
      Set.of("sslmode", "ssl", "tls", "usessl", "requiressl", "verifyservercertificate");
  private static final Set<String> CERTIFICATES =
      Set.of(
          "serversslcert",
          "sslca",
          "sslrootcert",
          "truststore",
          "keystore",
          "trustcertificatekeystoreurl",
          "clientcertificatekeystoreurl");
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
  private static final Set<String> OFF = Set.of("false", "0", "no", "off", "disable", "disabled");
  private static final Set<String> OPTIONAL = Set.of("preferred", "prefer", "allow");

  static MySqlTls of(MySqlUrl url) {
    return new MySqlTls(List.of(url.parameters().split("[?&;]")));
  }

  static MySqlTls of(Map<String, String> properties) {
    return new MySqlTls(
        properties.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList());
  }

  /** Whether a parameter says that TLS is off or optional. */
  boolean isWaived() {
    return parameters.stream()
        .filter(it -> Set.of("sslmode", "usessl").contains(name(it)))
        .anyMatch(MySqlTls::waives);
  }

  /** The name of a parameter that asks for TLS, as it was written. */
  Optional<String> request() {
    boolean waived = isWaived();
    return parameters.stream()
        .filter(
            it ->
                SWITCHES.contains(name(it))
                    ? !waives(it)
                    : CERTIFICATES.contains(name(it)) && !waived)
        .map(it -> it.split("=", 2)[0].strip())
        .findFirst();
  }

  /** Forgives what a URL picks up when it is typed, wrapped or copied from XML. */
  private static String name(String parameter) {
    return ESCAPE
        .matcher(parameter.split("=", 2)[0])
        .replaceAll(
            it -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(it.group(1), 16))))
        .replaceAll("[^a-zA-Z]", "")
        .toLowerCase(Locale.ROOT);
  }

  private static boolean waives(String parameter) {
    String value = parameter.substring(parameter.indexOf('=') + 1).strip().toLowerCase(Locale.ROOT);
    return OFF.contains(value) || OPTIONAL.contains(value);
  }
}
