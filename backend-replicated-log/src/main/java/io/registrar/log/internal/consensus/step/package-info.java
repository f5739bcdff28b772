/**
 * The inputs, outputs and configuration of the consensus core.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.step;

import org.jspecify.annotations.NullMarked;
