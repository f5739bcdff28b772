package io.registrar.log.paxos;

/**
 * A constant that is stored or sent. Its code is part of the format: it never changes and is never
 * given to another one, whatever becomes of the constant's name and place.
 */
public interface Coded {
  /** From 0 to 255, another one for each constant of its enum. */
  int code();
}
