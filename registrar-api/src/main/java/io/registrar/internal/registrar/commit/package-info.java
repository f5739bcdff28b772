/**
 * What lies between {@code Registrar.apply} and the storage. Read four files, in this order:
 *
 * <ol>
 *   <li>{@code CommitPath} queues an operation, or turns it away.
 *   <li>{@code CommitLoop} lets one thread at a time take from the queue.
 *   <li>{@code PendingBatch} decides each operation on the state that those before it leave.
 *   <li>{@code Committer} commits the batch, publishes the new state and answers the callers.
 * </ol>
 *
 * <p>The other classes serve these four. None knows of expiry or of its clocks, which hear of
 * commits through a {@code CommitListener}; the package {@code leading} ties them together.
 */
package io.registrar.internal.registrar.commit;
