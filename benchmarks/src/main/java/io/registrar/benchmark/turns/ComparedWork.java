package io.registrar.benchmark.turns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.WriteLoad;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;

/** The callers of a system that is up and has all its records, in the process of its side. */
@FunctionalInterface
public interface ComparedWork {
  /** Writes for a time, waits for the last answer, and returns the number of writes. */
  long write(int callers, double seconds) throws Exception;

  static ComparedWork of(WriteLoad load) {
    return (callers, seconds) -> {
      long first = load.position();
      load.rate(callers, seconds);
      return load.position() - first;
    };
  }

  /** Takes the turns that {@link RunningSide} asks for, until that process ends. */
  default void serve() throws Exception {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    OutputStream answers = new FileOutputStream("/dev/fd/" + RunningSide.ANSWERS);
    answers.write("ready\n".getBytes(UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ", -1);
      long start = System.nanoTime();
      long writes = write(Integer.parseInt(words[0]), Double.parseDouble(words[1]));
      answers.write((writes + " " + Measurements.secondsSince(start) + "\n").getBytes(UTF_8));
    }
  }
}
