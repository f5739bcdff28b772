package io.registrar.benchmark.harness;

import java.util.concurrent.CompletableFuture;

/** A system that takes the numbered writes of {@link SampleAgents}. */
@FunctionalInterface
public interface WriteTarget {
  /** Completes when the write is durable. */
  CompletableFuture<?> write(long number) throws Exception;

  default void writeAndWait(long number) throws Exception {
    write(number).get();
  }
}
