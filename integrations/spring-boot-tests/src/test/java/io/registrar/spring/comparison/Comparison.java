package io.registrar.spring.comparison;

import static io.registrar.spring.comparison.Dimension.BODY;
import static io.registrar.spring.comparison.Dimension.FIRST;
import static io.registrar.spring.comparison.Dimension.LATE;
import static io.registrar.spring.comparison.Dimension.LOGIN;
import static io.registrar.spring.comparison.Dimension.METHOD;
import static io.registrar.spring.comparison.Dimension.PROXY;
import static io.registrar.spring.comparison.Dimension.SETUP;
import static io.registrar.spring.comparison.Dimension.SOURCE;
import static io.registrar.spring.comparison.Dimension.TRUST;

import io.registrar.spring.comparison.Dimension.Method;
import io.registrar.spring.comparison.Dimension.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rule: a request that is sent to a standby fares as one that is sent to the leader, apart from
 * what {@code docs/forwarding.md} and the comment of the package {@code forward} list. Allow
 * nothing here that is not there.
 */
record Comparison(Sample sample, Observation direct, Observation forwarded) {
  private static final Pattern OF_ONE_CONNECTION =
      Pattern.compile(
          "(seen header|answer) (connection|keep-alive|te|trailer|transfer-encoding|upgrade|http2-settings|expect)"
              + "|answer content-length|seen header registrar-.*");
  private static final Pattern OF_A_PROXY =
      Pattern.compile("seen header (forwarded|x-forwarded-(?!for).*)");

  /** The two values of each fact that differs and must not. */
  Map<String, String> differences() {
    Map<String, String> differences = new TreeMap<>();
    if (isRefusal() || isOddFormThatAFilterAnswered() || isUploadWhoseErrorPageFailed()) {
      return differences;
    }
    Map<String, String> expected = direct.facts();
    Map<String, String> actual = forwarded.facts();
    Set<String> names = new TreeSet<>(expected.keySet());
    names.addAll(actual.keySet());
    if (direct.calls().size() != forwarded.calls().size()) { // all else follows from that
      names.retainAll(Set.of("calls", "status", "answer"));
    }
    for (String name : names) {
      String one = expected.get(name);
      String other = actual.get(name);
      if (!Objects.equals(one, other) && !isListed(name, one, other)) {
        differences.put(
            name,
            "%s at the leader, but %s through the standby".formatted(quoted(one), quoted(other)));
      }
    }
    return differences;
  }

  /** Whether the standby has refused the request, and had a listed cause. */
  boolean isRefusal() {
    if (!forwarded.reply().saysUnchanged()
        || !forwarded.calls().isEmpty()
        || forwarded.callsOnStandby() > 0) {
      return false;
    }
    // No 503: the requests come one at a time, so none finds the room for bodies taken.
    return switch (forwarded.reply().status()) {
      case 413 -> sample.get(BODY).isLarge() && filtersConsumeBody();
      case 421 ->
          sample.get(TRUST) != ProxyFilter.NONE
              && sample.get(SOURCE) == Source.UNTRUSTED
              && !sample.get(PROXY).lines.isEmpty();
      default -> false;
    };
  }

  /** The standby reads a form for its filters itself, and not as strictly as a server. */
  private boolean isOddFormThatAFilterAnswered() {
    Body body = sample.get(BODY);
    int status = direct.reply().status();
    boolean malformed =
        status == 400
            && Set.of(Body.MALFORMED_FORM, Body.LATIN_FORM, Body.GZIP_FORM).contains(body);
    boolean otherErrorPage =
        status >= 400 && status == forwarded.reply().status() && body.isMultipart();
    return reachedNoController()
        && Set.of(302, 401, 403, 500).contains(forwarded.reply().status())
        && (malformed || otherErrorPage);
  }

  /**
   * When a filter sends an error, Jetty drops what has arrived of the body, and Spring's error page
   * then parses the rest. How that fails depends on timing, with or without forwarding.
   */
  private boolean isUploadWhoseErrorPageFailed() {
    int lower = Math.min(direct.reply().status(), forwarded.reply().status());
    int higher = Math.max(direct.reply().status(), forwarded.reply().status());
    return sample.get(SETUP).server.equals("Jetty")
        && sample.get(BODY).isMultipart()
        && sample.get(LOGIN) == Login.WRONG_PASSWORD
        && reachedNoController()
        && lower == 401
        && higher == 500;
  }

  /** Neither answer is a controller's, nor one that forwarding has made. */
  private boolean reachedNoController() {
    return direct.calls().isEmpty()
        && forwarded.calls().isEmpty()
        && forwarded.callsOnStandby() == 0
        && !forwarded.reply().text().contains("outcome");
  }

  private boolean filtersConsumeBody() {
    Body body = sample.get(BODY);
    boolean bySpring = body.isForm() && sample.get(METHOD) != Method.POST; // FormContentFilter
    Login login = sample.get(LOGIN);
    boolean bySecurity =
        body.hasFields() && (login.needsFields() || login == Login.SESSION_WITHOUT_TOKEN);
    return bySpring
        || bySecurity
        || sample.get(FIRST).consumes(body)
        || sample.get(LATE).consumes(body);
  }

  private boolean isListed(String name, @Nullable String expected, @Nullable String actual) {
    boolean byTomcat =
        sample.get(SETUP) == Setup.TOMCAT_NATIVE || sample.get(TRUST) == ProxyFilter.TOMCATS;
    if (OF_A_PROXY.matcher(name).matches()) {
      return actual == null && byTomcat && sample.get(SOURCE) == Source.UNTRUSTED;
    }
    return switch (name) {
      case "seen header host", "seen header content-length" -> expected == null;
      case "seen header x-forwarded-for" -> {
        List<String> appended = new ArrayList<>(addresses(expected));
        // Jetty has replaced the peer's address by the client's before any filter runs.
        appended.add(
            sample.get(SETUP) == Setup.JETTY_NATIVE
                ? direct.facts().get("seen remote address")
                : sample.get(SOURCE).address);
        yield addresses(actual).equals(appended)
            || (byTomcat && addresses(actual).equals(addresses(expected)));
      }
      case "status" ->
          sample.get(SETUP).strategy.equals("framework")
              && sample.get(PROXY).lines.isEmpty()
              && "302".equals(expected)
              && "303".equals(actual);
      case "seen remote address" ->
          sample.get(SETUP).strategy.equals("none")
              && !byTomcat
              && Source.TRUSTED.address.equals(actual);
      default -> OF_ONE_CONNECTION.matcher(name).matches();
    };
  }

  private static List<String> addresses(@Nullable String header) {
    return header == null ? List.of() : List.of(header.split("[,\\s]+"));
  }

  private static String quoted(@Nullable String value) {
    return value == null ? "none" : "'" + value.replace("\n", "' and '") + "'";
  }
}
