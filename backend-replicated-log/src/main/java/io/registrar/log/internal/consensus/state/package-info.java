/**
 * The state that all roles share ({@link ReplicaContext}), and the rules that decide which entries
 * take effect ({@link EntryRules}).
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.state;

import org.jspecify.annotations.NullMarked;
