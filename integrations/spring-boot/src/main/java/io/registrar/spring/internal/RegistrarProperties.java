package io.registrar.spring.internal;

import io.registrar.leader.AfterLostLead;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * @param storage One of replicated_log, jdbc, zookeeper, leveldb and in_memory (default in tests).
 * @param workDir This instance's own durable directory. Required, except in memory.
 * @param name Name of the registry within the storage.
 * @param application The application that this instance belongs to; spring.application.name by
 *     default. Instances that name different ones warn, and may refuse to forward to each other.
 * @param address Where the others reach this instance. By default, the web server's port with
 *     server.address, or else with the address of the machine's name, or with a network interface's
 *     if that is a loopback address.
 * @param options The storage's options, such as log-members. Without jdbc-url, Boot's is used.
 * @param admin The admin port's options, such as port or credentials. Any of them opens it.
 * @param hostname This instance's machine, as operators see it.
 * @param version The application's version, as operators see it; spring.application.version by
 *     default.
 * @param fetchTimeout How long a takeover may go without progress; 1m by default.
 * @param storeTimeout How long one commit may take; 20s by default.
 * @param operationLimit How long an operation may block before the lead is given up; no default.
 * @param queueCapacity How many operations may wait for a commit; 10000 by default.
 * @param setAside Records, as KIND/ID, that are set aside if this version cannot read them.
 * @param auditEntries How many entries the history keeps; 10000 by default.
 * @param auditSize How much the history keeps; 4MB by default.
 * @param decisionsKept How long the history keeps decisions at least; 90d by default.
 * @param copyAge The age at which a standby's copy is read again; 5s by default.
 * @param patience The longest time to regain a lease on a busy machine; 5s by default.
 * @param afterLostLead Whether a deposed leader stands by again, as by default, or ends.
 * @param neverLead Whether this instance stays out of the election for good. Ignored in memory.
 * @param crashDetection HOST:PORT of a port by which standbys notice this instance's crash at once,
 *     on jdbc and zookeeper; off by default.
 * @param forward How a standby passes writing requests on to the leader.
 */
@ConfigurationProperties(prefix = "registrar", ignoreUnknownFields = false)
public record RegistrarProperties(
    @DefaultValue("") String storage,
    @DefaultValue("") String workDir,
    @DefaultValue("registry") String name,
    @Nullable String application,
    @DefaultValue("") String address,
    @DefaultValue Map<String, String> options,
    @DefaultValue Map<String, String> admin,
    @DefaultValue("") String hostname,
    @DefaultValue("") String version,
    @Nullable Duration fetchTimeout,
    @Nullable Duration storeTimeout,
    @Nullable Duration operationLimit,
    @Nullable Integer queueCapacity,
    @DefaultValue List<String> setAside,
    @Nullable Integer auditEntries,
    @Nullable DataSize auditSize,
    @Nullable Duration decisionsKept,
    @Nullable Duration copyAge,
    @Nullable Duration patience,
    @Nullable AfterLostLead afterLostLead,
    @DefaultValue("false") boolean neverLead,
    @DefaultValue("") String crashDetection,
    @DefaultValue Forward forward) {
  /**
   * @param enabled Whether a standby passes writing requests on to the leader.
   * @param exempt Paths within the application, such as /login or /local/**, that stay here.
   * @param hold How long a request waits for a leader before it gets status 503.
   * @param timeout How long the leader may neither read nor answer once it has a request.
   * @param maxKept How much a standby keeps of the bodies that its filters read; by default 32MB,
   *     or an eighth of a smaller heap. The first 16 KB of each body do not count. Parsing a form
   *     takes a few times its size in heap.
   * @param maxWaiting How many writes may wait on a standby; by default half of the server's
   *     threads.
   * @param linger How long a stopping instance goes on serving, for the load balancer to notice.
   * @param sslBundle The SSL bundle whose trust store checks the leader; by default the JVM's does.
   */
  public record Forward(
      @DefaultValue("false") boolean enabled,
      @DefaultValue List<String> exempt,
      @DefaultValue("15s") Duration hold,
      @DefaultValue("60s") Duration timeout,
      @Nullable DataSize maxKept,
      @Nullable Integer maxWaiting,
      @DefaultValue("0s") Duration linger,
      @DefaultValue("") String sslBundle) {
    public Forward {
      Assert.isTrue(timeout.toMillis() > 0, "registrar.forward.timeout must be positive");
      Assert.isTrue(
          maxKept == null || !maxKept.isNegative(),
          "registrar.forward.max-kept must not be negative");
      Assert.isTrue(
          maxWaiting == null || maxWaiting > 0, "registrar.forward.max-waiting must be positive");
      for (String path : exempt) {
        Assert.isTrue(path.startsWith("/"), "registrar.forward.exempt needs a / before " + path);
      }
    }
  }

  public RegistrarProperties {
    storage = storage.isEmpty() && isTest() ? "in_memory" : storage.replace('-', '_');
    options = inOneSpelling(options);
    admin = inOneSpelling(admin);
  }

  /** Asks who starts the context, since production may have test libraries on its class path. */
  public static boolean isTest() {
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
