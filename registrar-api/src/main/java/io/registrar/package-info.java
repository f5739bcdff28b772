/**
 * The registrar: a cluster master's official records, durable, in one agreed order, and fenced.
 *
 * <p>Start at {@link io.registrar.Registrar}. Related packages:
 *
 * <ul>
 *   <li>{@code io.registrar.record}: the records and the immutable view of them
 *   <li>{@code io.registrar.operation}: the operations that a master performs on them
 *   <li>{@code io.registrar.snapshot}: a whole registry in one file
 *   <li>{@code io.registrar.spi}: the contract that a storage backend implements
 *   <li>{@code io.registrar.memory}: a minimal in-memory storage
 * </ul>
 */
package io.registrar;
