package io.registrar.spring;

import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param storage One of replicated_log, jdbc, zookeeper, leveldb and in_memory (default in tests).
 * @param workDir This instance's own durable directory. Required, except in memory.
 * @param name Name of the registry within the storage.
 * @param address Where clients are redirected to. By default, the web server's address and port.
 * @param options The storage's options, such as log-members or jdbc-url.
 * @param admin The admin port's options, such as port or credentials. Any of them opens it.
 */
@ConfigurationProperties(prefix = "registrar", ignoreUnknownFields = false)
record RegistrarProperties(
    @DefaultValue("") String storage,
    @DefaultValue("") String workDir,
    @DefaultValue("registry") String name,
    @DefaultValue("") String address,
    @DefaultValue Map<String, String> options,
    @DefaultValue Map<String, String> admin) {
  RegistrarProperties {
    storage = storage.isEmpty() && isTest() ? "in_memory" : storage.replace('-', '_');
    options = inOneSpelling(options);
    admin = inOneSpelling(admin);
  }

  /** Asks who starts the context, since production may have test libraries on its class path. */
  private static boolean isTest() {
    String framework = "org.springframework.test.context.";
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith(framework)));
  }

  /** Boot turns a variable's {@code _} into dots, and binds the source that overrides first. */
  private static Map<String, String> inOneSpelling(Map<String, String> bound) {
    Map<String, String> options = new LinkedHashMap<>();
    bound.forEach((key, value) -> options.putIfAbsent(key.replaceAll("[.-]", "_"), value));
    return options;
  }
}
