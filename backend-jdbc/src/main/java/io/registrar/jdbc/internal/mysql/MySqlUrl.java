package io.registrar.jdbc.internal.mysql;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL, split so that the driver sees one host at a time and never fails over by itself.
 *
 * @param hosts each as {@code host:port}
 * @param parameters empty, or beginning with {@code ?}
 */
record MySqlUrl(List<String> hosts, String database, String parameters) {
  private static final String HOST = "(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?";
  private static final Pattern FORM =
      Pattern.compile("jdbc:\\w+://(" + HOST + "(?:," + HOST + ")*)/([^/?]+)(\\?.*)?");

  /** These reconnect without the checks of a login, or replace what the backend sets. */
  private static final Pattern REFUSED =
      Pattern.compile(
          "(?i)[?&]((?:autoReconnect\\w*|transactionReplay|pool|useServerPrepStmts)(?!=false(?:&|$))|allowMultiQueries"
              + "|socketFactory|localSocket|pipe|password\\d)(?=[=&]|$)");

  static MySqlUrl parse(String url) {
    Matcher parts = FORM.matcher(url);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected jdbc:mariadb://HOST[:PORT],.../DATABASE[?PARAMETER=VALUE&...], or the same with"
              + " jdbc:mysql:. The drivers' modes, such as loadbalance, are refused: list the hosts");
    }
    String parameters = Objects.requireNonNullElse(parts.group(3), "");
    Matcher refused = REFUSED.matcher(parameters);
    if (refused.find()) {
      throw new IllegalArgumentException(
          "leave out "
              + refused.group(1)
              + ": the backend must control connections and statements");
    }
    List<String> hosts =
        Arrays.stream(parts.group(1).split(","))
            .map(host -> host.matches(".*:\\d+") ? host : host + ":3306")
            .distinct()
            .toList();
    return new MySqlUrl(hosts, parts.group(2), parameters);
  }

  /** The URL of one host, without its scheme. */
  String at(String host) {
    return "//" + host + "/" + database + parameters;
  }
}
