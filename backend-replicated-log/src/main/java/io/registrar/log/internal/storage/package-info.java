/**
 * The write-ahead log of a replica. {@link RecordStore} is what the runtime drives. {@link
 * SegmentedStore} opens a directory: {@code LogScan} finds the end or damage, {@code Segments}
 * appends, {@code Frame} is a record in a file. {@code ReplicaDirectory}, {@code Directory} and
 * {@code SegmentFile} abstract the file system, so that tests can fail it. See {@code
 * backend-replicated-log/docs/disk.md}.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.storage;

import org.jspecify.annotations.NullMarked;
