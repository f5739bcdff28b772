/**
 * Reads LevelDB's files without an engine, to find damage and lost writes. Begin at {@code
 * StoreCheck}.
 */
package io.registrar.leveldb.internal.files;
