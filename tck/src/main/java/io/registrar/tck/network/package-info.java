/**
 * Generated network faults: each call of the SPI, in each state, at each of its exchanges, with
 * each fault and each concurrent event. Nothing here knows a protocol; the histories' model judges.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.tck.network;
