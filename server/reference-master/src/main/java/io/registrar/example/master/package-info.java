/**
 * The names that users' files refer to. The program itself is in {@code
 * io.registrar.server.master}.
 */
package io.registrar.example.master;
