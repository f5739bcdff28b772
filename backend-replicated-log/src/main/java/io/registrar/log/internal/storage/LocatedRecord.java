package io.registrar.log.internal.storage;

import io.registrar.log.internal.consensus.model.DurableRecord;

/**
 * A record and where it stands.
 *
 * @param segment number of the file
 * @param offset in bytes from the file's beginning
 * @param sequence its number, counted over all records ever written here
 * @param record what was written
 */
public record LocatedRecord(long segment, long offset, long sequence, DurableRecord record) {}
