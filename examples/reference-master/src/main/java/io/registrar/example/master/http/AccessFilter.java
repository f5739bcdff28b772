package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.example.master.access.Authenticator;
import io.registrar.example.master.access.Authenticator.Shown;
import io.registrar.example.master.access.Authorizer;
import io.registrar.example.master.access.Authorizer.Decision;
import io.registrar.example.master.access.Permission;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Function;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** Brings each request before the {@link Authorizer}, and answers those that it turns away. */
@Singleton
final class AccessFilter {
  private static final String CERTIFICATES = "jakarta.servlet.request.X509Certificate";
  static final String CHALLENGE = "Basic realm=\"registrar\", charset=\"UTF-8\"";

  private final Authenticator authenticator;
  private final Authorizer authorizer;

  @Inject
  AccessFilter(Authenticator authenticator, Authorizer authorizer) {
    this.authenticator = authenticator;
    this.authorizer = authorizer;
  }

  /**
   * Lets a request in, or throws the answer.
   *
   * @param agent tells which agent it is about
   */
  void admit(Context ctx, Permission permission, Function<Context, String> agent) {
    if (permission == Permission.NONE) {
      return;
    }
    if (!ctx.req().isSecure()) {
      authorizer.cameWithoutTls();
    }
    Decision decision =
        authorizer.decide(
            permission,
            authenticator.authenticate(shown(ctx)),
            () -> agent.apply(ctx),
            () -> from(ctx));
    if (decision instanceof Decision.LetIn let) {
      let.as().ifPresent(who -> Caller.isKnown(ctx, who));
    } else if (decision instanceof Decision.Unknown unknown) {
      throw new RequestException(401, unknown.why()).with("WWW-Authenticate", CHALLENGE);
    } else if (decision instanceof Decision.Forbidden forbidden) {
      throw new RequestException(403, forbidden.why());
    } else if (decision instanceof Decision.Later later) {
      throw new RequestException(
              429, "too many wrong passwords; try again in " + later.seconds() + " seconds")
          .with("Retry-After", Integer.toString(later.seconds()));
    }
  }

  private static Shown shown(Context ctx) {
    return new Shown(
        Optional.ofNullable(ctx.header("Authorization")),
        certificateName(ctx),
        ctx.req().getRemoteAddr());
  }

  /** The common name of the certificate that the connection has shown. */
  private static Optional<String> certificateName(Context ctx) {
    if (ctx.req().getAttribute(CERTIFICATES) instanceof X509Certificate[] shown
        && shown.length > 0) {
      try {
        return new LdapName(shown[0].getSubjectX500Principal().getName())
            .getRdns().stream()
                .filter(part -> part.getType().equalsIgnoreCase("CN"))
                .map(part -> part.getValue().toString())
                .findFirst();
      } catch (InvalidNameException e) {
        return Optional.empty(); // it names nobody
      }
    }
    return Optional.empty();
  }

  /** What a proxy hands on comes from anywhere, even if the proxy is here. */
  private static Authorizer.From from(Context ctx) {
    boolean handedOn = ctx.header("Forwarded") != null || ctx.header("X-Forwarded-For") != null;
    String remote = ctx.req().getRemoteAddr();
    return !handedOn && (remote.equals(ctx.req().getLocalAddr()) || isLoopback(remote))
        ? Authorizer.From.THIS_MACHINE
        : Authorizer.From.ELSEWHERE;
  }

  private static boolean isLoopback(String address) {
    try {
      return InetAddress.getByName(address).isLoopbackAddress(); // a number: nothing is looked up
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
