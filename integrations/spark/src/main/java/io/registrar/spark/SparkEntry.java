package io.registrar.spark;

import io.registrar.record.RecordType;
import java.util.List;

/**
 * One of Spark's objects. It stays serialized, because only Spark's own thread can bind the RPC
 * references in it.
 *
 * @param name as Spark gives it, such as {@code app_app-20260101120000-0000}
 * @param serialized in Base64
 */
record SparkEntry(String name, String serialized) {
  static final RecordType<SparkEntry> APP = type("spark-app");
  static final RecordType<SparkEntry> DRIVER = type("spark-driver");
  static final RecordType<SparkEntry> WORKER = type("spark-worker");
  static final List<RecordType<SparkEntry>> TYPES = List.of(APP, DRIVER, WORKER);

  private static RecordType<SparkEntry> type(String kind) {
    return RecordType.json(kind, SparkEntry.class, SparkEntry::name);
  }

  /** Whatever a later Spark adds is kept with the applications, and so is as private. */
  static RecordType<SparkEntry> typeOf(String name) {
    if (name.startsWith("worker_")) {
      return WORKER;
    }
    return name.startsWith("driver_") ? DRIVER : APP;
  }
}
