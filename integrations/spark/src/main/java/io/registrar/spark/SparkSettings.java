package io.registrar.spark;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.spi.RegistryName;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.spark.SparkConf;

/** What Spark's configuration says. No {@code admin} options mean no admin port. */
record SparkSettings(
    StorageSource storage,
    Function<StorageSource, ElectorBuilder> elector,
    Map<String, String> admin,
    ObjectInputFilter filter,
    Duration pause,
    Duration retryFor,
    Duration recoverWithin) {
  static final String FILTER = "spark.deploy.recoverySerializationFilter";
  static final String DEFAULT_FILTER = "java.**;scala.**;org.apache.spark.**;!*";
  private static final String PREFIX = "spark.registrar.";
  private static final String KNOWN =
      "storage|work_dir|name|crash_detection|options[.].+|admin[.].+";

  /** Also creates the work directory, for its owner alone, since records may hold secrets. */
  static SparkSettings read(SparkConf conf) throws IOException {
    Map<String, String> own = under(conf, PREFIX);
    for (String key : own.keySet()) {
      require(
          key.matches(KNOWN),
          key + " is not storage, work_dir, name, crash_detection, options.* or admin.*");
    }
    String storage = own.getOrDefault("storage", "");
    require(!storage.isBlank(), "storage is missing; set it to replicated_log, for example");
    require(!own.getOrDefault("work_dir", "").isBlank(), "work_dir is missing; name a directory");
    Path work = workDirectory(own.getOrDefault("work_dir", ""));
    RegistryName name = new RegistryName(own.getOrDefault("name", RegistryName.DEFAULT.text()));
    Map<String, String> options = under(conf, PREFIX + "options.");
    BorrowedLibraries.require(storage, options, SparkSettings.class.getClassLoader());
    StorageSource source = StorageSource.named(storage, name, work, options);
    boolean shared = options.containsKey("log_members") || options.containsKey("log_listen");
    require(
        shared || !storage.equals("replicated_log"),
        "options.log_members is missing; without it each master would lead a log of its own");
    Map<String, String> admin = under(conf, PREFIX + "admin.");
    if ((admin.containsKey("credentials") || admin.containsKey("tls_ca"))
        && !"false".equalsIgnoreCase(admin.get("authenticate_http_readwrite"))) {
      admin.putIfAbsent("private_kinds", SparkPersistence.TYPE.kind());
    }
    Optional<String> crashDetection = Optional.ofNullable(own.get("crash_detection"));
    crashDetection.ifPresent(it -> checkCrashAddress(LeaderElector.on(storage, work, source), it));
    var filter = ObjectInputFilter.Config.createFilter(conf.get(FILTER, DEFAULT_FILTER));
    if (filter == null) {
      throw new IllegalArgumentException(FILTER + " is empty; '*' allows every class");
    }
    // A stream's filter would replace jdk.serialFilter.
    filter = ObjectInputFilter.merge(filter, ObjectInputFilter.Config.getSerialFilter());
    PrivateDirectory.create(work);
    Function<StorageSource, ElectorBuilder> elector =
        from -> {
          ElectorBuilder builder = LeaderElector.on(storage, work, from).name(name.text());
          return crashDetection.map(builder::crashDetection).orElse(builder);
        };
    Duration retryFor = Duration.ofSeconds(20); // Spark gives up an unheard worker after 60
    return new SparkSettings(
        source, elector, admin, filter, Duration.ofSeconds(2), retryFor, recoverWithin(conf));
  }

  /** Java's own message names neither the setting nor the locale. */
  private static Path workDirectory(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException(
          PREFIX
              + "work_dir is not a path ("
              + e.getMessage()
              + "); one with accents needs a locale such as LC_ALL=C.UTF-8",
          e);
    }
  }

  private static void checkCrashAddress(ElectorBuilder neverStarted, String address) {
    try {
      neverStarted.crashDetection(address);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(PREFIX + "crash_detection: " + e.getMessage(), e);
    }
  }

  /** Spark 4 waits for the first setting if it is given; Spark 3.5 always for the second. */
  private static Duration recoverWithin(SparkConf conf) {
    long waits =
        Math.max(
            conf.getTimeAsSeconds("spark.deploy.recoveryTimeout", "0"),
            conf.getTimeAsSeconds("spark.worker.timeout", "60"));
    return Duration.ofSeconds(waits + 10); // its timer may fire late
  }

  private static Map<String, String> under(SparkConf conf, String prefix) {
    Map<String, String> found = new TreeMap<>();
    for (var setting : conf.getAllWithPrefix(prefix)) {
      String key = setting._1().replace('-', '_');
      require(found.put(key, setting._2()) == null, key + " is given in two spellings");
    }
    return found;
  }

  private static void require(boolean condition, String fault) {
    if (!condition) {
      throw new IllegalArgumentException(PREFIX + fault);
    }
  }
}
