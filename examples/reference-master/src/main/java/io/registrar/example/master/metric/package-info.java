/**
 * What the registrar does, as numbers: Apache Mesos's names, and those it lacked.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.example.master.metric;
