package io.registrar;

/**
 * The target of a move, used to update witness files that still point to the source.
 *
 * @param backend the storage provider that it is in now
 * @param registry the id that it has there
 * @param epoch an epoch that it has reached there
 * @param version a version that it has reached there
 */
record RegistrySuccessor(String backend, String registry, long epoch, long version) {}
