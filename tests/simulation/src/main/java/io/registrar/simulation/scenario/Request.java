package io.registrar.simulation.scenario;

/**
 * What a client asks of the application, or the application of itself.
 *
 * @param keyed whether {@code id} is also a request key
 */
record Request(String id, boolean keyed, Verb verb, String name, long number) {
  enum Verb {
    COUNT,
    READ,
    PUSH,
    POP,
    SET_TIMER,
    GRANT,
    RENEW,
    /** Holds up the thread that runs operations. */
    BLOCK,
    FIRE,
    EXPIRE
  }
}
