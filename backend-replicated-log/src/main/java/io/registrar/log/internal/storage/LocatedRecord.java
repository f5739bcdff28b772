package io.registrar.log.internal.storage;

import io.registrar.log.internal.consensus.model.DurableRecord;

/**
 * A record and its location.
 *
 * @param segment the segment number
 * @param offset in bytes from the start of the file
 * @param sequence the record number, counted over the life of the store
 * @param record the decoded record
 */
public record LocatedRecord(long segment, long offset, long sequence, DurableRecord record) {}
