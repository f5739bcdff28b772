/** High availability for the standalone master of Apache Spark. */
package io.registrar.spark;
