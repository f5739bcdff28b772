/**
 * A reverse proxy in the filter chain, by which a standby passes writes on to the leader. {@code
 * docs/forwarding.md} lists how such a request differs from one that went straight to the leader.
 */
package io.registrar.spring.internal.forward;
