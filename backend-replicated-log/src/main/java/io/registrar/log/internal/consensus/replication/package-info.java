/**
 * What every replica does: accept, learn, and help others catch up.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.replication;

import org.jspecify.annotations.NullMarked;
