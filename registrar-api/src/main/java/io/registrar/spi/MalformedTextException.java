package io.registrar.spi;

/**
 * [For embedders] An argument that usually comes from a client, such as an id or a request's key,
 * is malformed. The message quotes nothing, so a server may send it with status 400.
 *
 * @since 1.2.0
 */
public final class MalformedTextException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public MalformedTextException(String message) {
    super(message);
  }
}
