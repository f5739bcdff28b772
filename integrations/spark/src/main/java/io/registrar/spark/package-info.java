/**
 * High availability for Apache Spark's standalone master; see {@link
 * io.registrar.spark.RegistrarRecoveryModeFactory}.
 */
package io.registrar.spark;
