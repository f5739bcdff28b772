/** A reverse proxy in the filter chain, by which a standby passes writes on to the leader. */
package io.registrar.spring.internal.forward;
