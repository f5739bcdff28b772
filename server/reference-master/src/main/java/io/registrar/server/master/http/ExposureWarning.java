package io.registrar.server.master.http;

import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Permission;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns at startup about what unauthenticated remote clients can do. */
public final class ExposureWarning {
  private static final Logger LOG = LoggerFactory.getLogger(ExposureWarning.class);

  private ExposureWarning() {}

  public static void log(InetAddress ip, AccessRules rules) {
    List<String> open = ip.isLoopbackAddress() ? List.of() : open(rules);
    if (!open.isEmpty()) {
      LOG.warn(
          "ANYBODY who reaches this master at {} can {}, without logging in: --credentials"
              + " and --authenticate_agents, --authenticate_http_readonly and"
              + " --authenticate_http_readwrite restrict this",
          ip.getHostAddress(),
          String.join(", ", open));
    }
  }

  private static List<String> open(AccessRules rules) {
    List<String> open = new ArrayList<>();
    if (!rules.enforced().contains(Permission.ADMINISTER)
        && rules.administration() == AccessRules.Administration.ANYWHERE) {
      open.add("remove voting members of the registry's storage");
    }
    if (!rules.enforced().contains(Permission.CHANGE)) {
      open.add("remove agents and change every record");
    }
    if (!rules.enforced().contains(Permission.REGISTER)) {
      open.add("register agents under any name");
    }
    if (!rules.enforced().contains(Permission.READ)) {
      open.add("read all records");
    }
    return open;
  }
}
