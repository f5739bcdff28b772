package io.registrar.tck;

import io.registrar.spi.StorageException;
import io.registrar.spi.support.ElectionCell;
import io.registrar.spi.support.ElectionCell.Tagged;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;

/** Calls a cell, and repeats a call while it is unavailable, as the cell's contract allows. */
record RetryingCell(ElectionCell cell) {
  Optional<Tagged> read() throws StorageException {
    Duration timeout = RegistryUnderTest.timeout();
    return RetryBudget.with("a cell's read", timeout, () -> cell.read(timeout));
  }

  /** Replaces what was seen, or creates the cell if nothing was. */
  boolean write(Optional<Tagged> seen, byte[] bytes) throws StorageException {
    Duration timeout = RegistryUnderTest.timeout();
    return RetryBudget.with(
        "a cell's write",
        timeout,
        () ->
            seen.isEmpty()
                ? cell.create(bytes.clone(), timeout)
                : cell.replace(seen.get().tag(), bytes.clone(), timeout));
  }

  /**
   * Writes and verifies by reading, since a retry may return false after the first attempt
   * succeeded.
   */
  Tagged mustWrite(Optional<Tagged> seen, byte[] bytes) throws StorageException {
    write(seen, bytes);
    return mustHold(
        bytes, "after a " + (seen.isEmpty() ? "create" : "replace") + " whose condition held");
  }

  Tagged mustHold(byte[] bytes, String when) throws StorageException {
    Tagged found = read().orElseThrow(() -> new AssertionError("the cell is absent " + when));
    Assertions.assertArrayEquals(bytes, found.bytes(), "the cell holds other bytes " + when);
    return found;
  }
}
