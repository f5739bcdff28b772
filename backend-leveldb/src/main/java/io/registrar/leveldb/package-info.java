/**
 * A registry in LevelDB, on the disk of one machine: {@code --registry=leveldb}.
 *
 * <p>Begin at {@link io.registrar.leveldb.LevelDbStorage}: how a commit becomes one synced batch.
 * The checks that run before LevelDB opens the files are in {@code internal.files}, and the choice
 * of an engine in {@code internal.engine}.
 *
 * <p>Internal, except for {@link io.registrar.leveldb.LevelDbStorageProvider}.
 */
package io.registrar.leveldb;
