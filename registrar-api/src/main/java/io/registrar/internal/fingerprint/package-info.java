/** Hashes a request, so that a receipt can tell its repetition from another request. */
package io.registrar.internal.fingerprint;
