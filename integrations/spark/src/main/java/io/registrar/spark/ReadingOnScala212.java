package io.registrar.spark;

import scala.collection.Seq;
import scala.reflect.ClassTag;

/**
 * Spark's {@code PersistenceEngine.read} as Scala 2.12 compiles it; under 2.13 it returns an
 * immutable {@code Seq}. The JVM tells methods apart by their return types, so the compiler gives a
 * class that implements both a method for each, and one jar serves both builds of Spark.
 */
interface ReadingOnScala212 {
  <T> Seq<T> read(String prefix, ClassTag<T> tag);
}
