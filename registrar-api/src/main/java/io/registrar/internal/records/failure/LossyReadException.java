package io.registrar.internal.records.failure;

/** A field cannot hold what is stored. The message quotes no value. */
public final class LossyReadException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public LossyReadException(String field) {
    super("its type cannot hold what is stored in [" + field + "]");
  }
}
