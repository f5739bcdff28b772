package io.registrar.cli.tck;

import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/** Runs the kit on a storage selected by name and options. */
final class StorageByName extends StorageTck {
  /** Static, because JUnit creates the instances. */
  private static final AtomicReference<KitPlan> PLAN = new AtomicReference<>();

  StorageByName() {}

  /** Sets what all instances test from now on. */
  static void test(KitPlan plan) {
    PLAN.set(plan);
  }

  @Override
  protected StorageTarget target(Path directory) {
    return plan().target(directory);
  }

  @Override
  protected Faults faults() {
    return plan().faults();
  }

  private static KitPlan plan() {
    KitPlan plan = PLAN.get();
    if (plan == null) {
      throw new IllegalStateException("this class can only be run by 'registrar tck'");
    }
    return plan;
  }

  @Override
  protected String repeat(String test) {
    String seed = super.repeat(test).replaceFirst(".*seed=(\\S+).*", "$1");
    return "the same command with --only=" + test + " --seed=" + seed;
  }
}
