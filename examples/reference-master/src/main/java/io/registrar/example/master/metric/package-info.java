/**
 * The registrar's metrics, under Apache Mesos's names where those exist.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.example.master.metric;
