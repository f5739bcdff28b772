/**
 * Consistent reads of all records, and the journal that standbys follow. Begin at {@code
 * ConsistentRead}.
 */
package io.registrar.zookeeper.internal.read;
