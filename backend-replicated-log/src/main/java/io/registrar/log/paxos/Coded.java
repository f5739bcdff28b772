package io.registrar.log.paxos;

/**
 * [Internal] An enum constant that is stored or sent. Its code is part of the format and is never
 * changed or reused, even if the constant is renamed or reordered.
 *
 * @hidden
 */
public interface Coded {
  /** A number from 0 to 255, unique within the enum. */
  int code();
}
