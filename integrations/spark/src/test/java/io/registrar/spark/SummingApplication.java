package io.registrar.spark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/** Runs jobs, with a line for each in the file {@code given[0]}, until {@code given[1]} exists. */
public final class SummingApplication {
  private SummingApplication() {}

  public static void main(String[] given) throws Exception {
    Path jobs = Path.of(given[0]);
    try (JavaSparkContext spark = new JavaSparkContext(new SparkConf())) {
      while (!Files.exists(Path.of(given[1]))) {
        int sum = spark.parallelize(List.of(1, 2, 3, 4), 2).reduce(Integer::sum);
        note(jobs, "sum " + sum);
        Thread.sleep(250); // leaves the processor to the masters
      }
    }
    note(jobs, "finished");
  }

  private static void note(Path file, String line) throws Exception {
    Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
