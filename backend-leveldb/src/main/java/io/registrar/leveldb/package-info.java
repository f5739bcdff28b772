/**
 * A registry in LevelDB, on the disk of one machine: {@code --registry=leveldb}.
 *
 * <p>Begin at {@link io.registrar.leveldb.LevelDbStorage}: how a commit becomes one synced batch.
 * The checks that run before LevelDB opens the files are in {@code StoreCheck}.
 *
 * <p>Internal, except for {@link io.registrar.leveldb.LevelDbStorageProvider}.
 */
package io.registrar.leveldb;
