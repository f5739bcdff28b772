/**
 * Notices calls of foreign code that block. A thread notes its call in a {@link CallSlot}, the
 * {@link CallWatcher} looks at all slots, and {@link CallVerdict} says what follows.
 */
package io.registrar.internal.calls;
