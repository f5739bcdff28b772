/** What a member is opened with: {@link LogOptions}. */
@NullMarked
package io.registrar.log.node;

import org.jspecify.annotations.NullMarked;
