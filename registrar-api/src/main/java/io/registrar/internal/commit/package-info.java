/** Decides operations in batches and commits them; begin at {@code LeadingRegistrar}. */
package io.registrar.internal.commit;
