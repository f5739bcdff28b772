/** Delivers the changes of the records to watches. Begin at {@code WatchLoop}. */
package io.registrar.internal.registrar.watch;
