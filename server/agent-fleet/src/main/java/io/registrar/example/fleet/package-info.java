/**
 * The names that users' files refer to. The program itself is in {@code io.registrar.server.fleet}.
 */
package io.registrar.example.fleet;
