/**
 * Detects blocked calls into the embedder's code or a storage. A thread records its call in a
 * {@link CallSlot}, the {@link CallWatcher} polls all slots, and {@link CallVerdict} decides how
 * serious the delay is.
 *
 * <p>Three classes act on a call that exceeds its limit: {@code CommitLoop} gives up the
 * registrar's writer, {@code HangGuard} abandons the task that it runs, and {@code Term} ends the
 * term if any other thread is stuck.
 */
package io.registrar.internal.registrar.calls;
