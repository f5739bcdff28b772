package io.registrar.spark;

import java.util.Map;

/** Checks for the libraries that a storage needs and our jar lacks, to say how to get them. */
final class BorrowedLibraries {
  private BorrowedLibraries() {}

  /**
   * @throws IllegalArgumentException if one is not among Spark's jars
   */
  static void require(String storage, Map<String, String> options, ClassLoader jars) {
    String url = storage.equals("jdbc") ? options.getOrDefault("jdbc_url", "") : "";
    boolean mySql = url.startsWith("jdbc:mysql:");
    if ((mySql || url.startsWith("jdbc:mariadb:"))
        && !has(jars, "org.mariadb.jdbc.Driver")
        && !(mySql && has(jars, "com.mysql.cj.jdbc.Driver"))) {
      throw new IllegalArgumentException(
          "spark.registrar.options.jdbc_url needs MariaDB's driver, which this jar leaves out"
              + " because it is under the LGPL: copy the jar of org.mariadb.jdbc:mariadb-java-client,"
              + " 3.5.11 or newer, to $SPARK_HOME/jars on every master (see docs/spark.md)");
    }
    // Spark 3.5 has Curator 2, which lacks this class. Spark 4 has Curator 5.7.1 or newer.
    if (storage.equals("zookeeper")
        && !has(jars, "org.apache.curator.framework.api.transaction.CuratorOp")) {
      throw new IllegalArgumentException(
          "spark.registrar.storage zookeeper uses Spark's own Curator, which is too old in"
              + " this Spark (it needs 5.7.1 or newer): choose replicated_log or jdbc, or Spark 4.0"
              + " or newer (see docs/spark.md)");
    }
  }

  private static boolean has(ClassLoader jars, String type) {
    return jars.getResource(type.replace('.', '/') + ".class") != null;
  }
}
