/** Threads, locks and pauses. */
package io.registrar.internal.base.thread;
