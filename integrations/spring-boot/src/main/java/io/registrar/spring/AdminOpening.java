package io.registrar.spring;

import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.spring.internal.RegistrarProperties;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** Opens the admin port, which closes with the elector. */
final class AdminOpening {
  private static final Logger LOG = LoggerFactory.getLogger(AdminOpening.class);

  private AdminOpening() {}

  static void open(LeaderElector elector, Map<String, String> options, ApplicationContext context)
      throws IOException {
    Assert.state(
        ClassUtils.isPresent("io.registrar.admin.AdminServer", context.getClassLoader()),
        "registrar.admin.* needs the dependency io.registrar:registrar-admin");
    try {
      AdminServer.start(elector, options, PropertySpelling.ADMIN);
    } catch (IOException e) {
      if (!RegistrarProperties.isTest()) {
        throw e;
      }
      // The test framework keeps earlier contexts open, and one of them may have the port.
      Map<String, String> anyPort = new HashMap<>(options);
      anyPort.put("port", "0");
      URI other = AdminServer.start(elector, anyPort, PropertySpelling.ADMIN).address();
      LOG.info("{}; this test's is at {}", e.getMessage(), other);
    }
  }
}
