/** Keeps the witness file, and finds the losses that it proves. */
package io.registrar.internal.registrar.witness;
