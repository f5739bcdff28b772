package io.registrar.spi.internal;

/**
 * An argument that usually comes from a client, such as an id or a request's key, is malformed. The
 * Spring Boot starter answers it with status 400 and its message, which therefore quotes nothing.
 */
public final class MalformedTextException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public MalformedTextException(String message) {
    super(message);
  }
}
