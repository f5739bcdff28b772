package io.registrar.spring;

import io.registrar.AuditLimits;
import io.registrar.RegistrarOptions;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.RecordKey;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/**
 * Gives the properties to the elector's builder. One that is not set keeps the library's default.
 */
final class ElectorProperties {
  private ElectorProperties() {}

  static ElectorBuilder builder(RegistrarProperties given) {
    Assert.hasText(given.storage(), "set registrar.storage, such as to replicated_log or jdbc");
    Map<String, String> settings = Map.of(); // so that a test need override only the storage
    if (!given.storage().equals("in_memory")) {
      Assert.hasText(given.workDir(), "set registrar.work-dir to this instance's own directory");
      settings = given.options();
    }
    ElectorBuilder builder =
        LeaderElector.on(given.storage(), Path.of(given.workDir()), settings)
            .name(given.name())
            .spelling(PropertySpelling.STORAGE)
            .hostname(given.hostname())
            .version(given.version())
            .options(options -> adjust(options, given));
    set("copy-age", given.copyAge(), builder::copyAge);
    set("patience", given.patience(), builder::patience);
    set("after-lost-lead", given.afterLostLead(), builder::afterLostLead);
    return builder;
  }

  private static void adjust(RegistrarOptions.Builder options, RegistrarProperties given) {
    set("fetch-timeout", given.fetchTimeout(), options::fetchTimeout);
    set("store-timeout", given.storeTimeout(), options::storeTimeout);
    set("operation-limit", given.operationLimit(), options::operationLimit);
    set("queue-capacity", given.queueCapacity(), options::queueCapacity);
    set("decisions-kept", given.decisionsKept(), options::decisionsKept);
    set(
        "set-aside",
        given.setAside(),
        keys -> options.setAside(keys.stream().map(ElectorProperties::key).toList()));
    set(
        "audit-entries",
        given.auditEntries(),
        most -> options.auditLimits(new AuditLimits(most, AuditLimits.DEFAULT.bytes())));
    int entries = options.build().auditLimits().entries();
    set(
        "audit-size",
        given.auditSize(),
        most -> options.auditLimits(new AuditLimits(entries, most.toBytes())));
  }

  private static RecordKey key(String text) {
    String[] parts = text.split("/", 2);
    Assert.isTrue(parts.length == 2, "expected KIND/ID; got " + text);
    return new RecordKey(parts[0], parts[1]);
  }

  private static <T> void set(String property, @Nullable T value, Consumer<T> setter) {
    if (value == null) {
      return;
    }
    try {
      setter.accept(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("registrar." + property + ": " + e.getMessage(), e);
    }
  }
}
