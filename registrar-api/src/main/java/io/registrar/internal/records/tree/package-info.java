/**
 * The persistent B+ tree that holds records in memory.
 *
 * <p>Publishing a view takes constant time, and a refused operation is undone by dropping its
 * version. Wide nodes keep cache misses few among a million records.
 */
package io.registrar.internal.records.tree;
