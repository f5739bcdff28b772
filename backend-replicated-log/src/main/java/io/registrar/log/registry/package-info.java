/**
 * {@code --registry=replicated_log}: a registry kept in the replicated log. {@link
 * ReplicatedLogStorageProvider} opens one.
 *
 * <p>Internal, except for the provider, {@link RegistryClient} and {@link MemberStatus}.
 */
@NullMarked
package io.registrar.log.registry;

import org.jspecify.annotations.NullMarked;
