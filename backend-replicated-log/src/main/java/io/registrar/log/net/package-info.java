/** Who may connect to a member: {@link Security}. */
@NullMarked
package io.registrar.log.net;

import org.jspecify.annotations.NullMarked;
