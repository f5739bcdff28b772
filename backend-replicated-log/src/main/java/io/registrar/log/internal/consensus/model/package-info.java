/**
 * Ballots, entries and durable records, each with its binary form.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.model;

import org.jspecify.annotations.NullMarked;
