package io.registrar.spark;

import io.registrar.Witness;
import io.registrar.leader.StorageSource;
import io.registrar.spi.RegistryName;
import java.io.ObjectInputFilter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.apache.spark.SparkConf;
import scala.Tuple2;

/**
 * What Spark's configuration says under {@code spark.registrar.}.
 *
 * @param admin the admin port's options; empty for no port
 * @param filter the classes that a record may hold
 * @param retryFor how long a write without effect is retried
 */
record SparkSettings(
    StorageSource storage,
    Witness witness,
    Map<String, String> admin,
    ObjectInputFilter filter,
    Duration retryFor) {
  static final String FILTER = "spark.deploy.recoverySerializationFilter";
  static final String DEFAULT_FILTER = "java.**;scala.**;org.apache.spark.**;!*";
  private static final String PREFIX = "spark.registrar.";

  /** Spark hears no heartbeats meanwhile, and gives a worker up after a minute. */
  private static final Duration RETRY_FOR = Duration.ofSeconds(20);

  /**
   * @throws IllegalArgumentException naming the setting that is missing, unknown or malformed
   */
  static SparkSettings read(SparkConf conf) {
    Map<String, String> own = under(conf, PREFIX);
    for (String name : own.keySet()) {
      if (!name.matches("storage|work_dir|name|(options|admin)\\..+")) {
        throw new IllegalArgumentException(
            "there is no setting "
                + PREFIX
                + name
                + "; there are storage, work_dir, name, options.* and admin.*");
      }
    }
    String storage = required(own, "storage", "replicated_log, jdbc, zookeeper or leveldb");
    Path work = Path.of(required(own, "work_dir", "a directory of this master's own"));
    RegistryName name = new RegistryName(own.getOrDefault("name", RegistryName.DEFAULT.text()));
    Map<String, String> options = under(conf, PREFIX + "options.");
    StorageSource source = StorageSource.named(storage, name, work, options);
    if (storage.equals("replicated_log") && !options.containsKey("log_listen")) {
      required(own, "options.log_members", "all masters, or each would lead a log of its own");
    }
    return new SparkSettings(
        source, Witness.in(work, storage, name), admin(conf), filter(conf), RETRY_FOR);
  }

  private static Map<String, String> under(SparkConf conf, String prefix) {
    Map<String, String> found = new TreeMap<>();
    for (Tuple2<String, String> setting : conf.getAllWithPrefix(prefix)) {
      if (found.put(setting._1().replace('-', '_'), setting._2()) != null) {
        throw new IllegalArgumentException(prefix + setting._1() + " is given in two spellings");
      }
    }
    return found;
  }

  private static String required(Map<String, String> own, String name, String what) {
    String value = own.getOrDefault(name, "");
    if (value.isBlank()) {
      throw new IllegalArgumentException(PREFIX + name + " is missing; set it to " + what);
    }
    return value;
  }

  /** Applications and drivers are stored with their environment, which may hold secrets. */
  private static Map<String, String> admin(SparkConf conf) {
    Map<String, String> admin = under(conf, PREFIX + "admin.");
    if ((admin.containsKey("credentials") || admin.containsKey("tls_ca"))
        && !"false".equalsIgnoreCase(admin.get("authenticate_http_readwrite"))) {
      admin.putIfAbsent("private_kinds", SparkEntry.APP.kind() + "," + SparkEntry.DRIVER.kind());
    }
    return admin;
  }

  /** A stream's filter replaces {@code jdk.serialFilter}, so that is merged in. */
  private static ObjectInputFilter filter(SparkConf conf) {
    try {
      ObjectInputFilter own =
          ObjectInputFilter.Config.createFilter(conf.get(FILTER, DEFAULT_FILTER));
      if (own == null) {
        throw new IllegalArgumentException("it is empty; '*' allows every class");
      }
      return ObjectInputFilter.merge(own, ObjectInputFilter.Config.getSerialFilter());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(FILTER + ": " + e.getMessage(), e);
    }
  }
}
