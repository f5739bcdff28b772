/** Chooses the native or the Java engine, and opens it. Begin at {@code Engines}. */
package io.registrar.leveldb.internal.engine;
