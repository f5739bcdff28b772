package scala;

/** Stands in for the interface that Scala's compiler gives every case class. */
public interface Product {}
