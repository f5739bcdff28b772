/**
 * The messages between replicas, and their codecs.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.message;

import org.jspecify.annotations.NullMarked;
