/**
 * What an application sees of the log. Start at {@link LogMember}, which it calls, and {@link
 * StateMachine}, which it implements. {@link LogClient} and {@link ClientHandler} are the two ends
 * of remote requests; {@link OfflineLog} is for tools.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.port;

import org.jspecify.annotations.NullMarked;
