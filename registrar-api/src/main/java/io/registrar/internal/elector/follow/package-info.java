/** Keeps a standby's copy of the records current; begin at {@code LocalCopy}. */
package io.registrar.internal.elector.follow;
