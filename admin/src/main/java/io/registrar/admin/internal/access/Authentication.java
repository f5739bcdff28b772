package io.registrar.admin.internal.access;

/** The result of checking a request's credentials. */
public sealed interface Authentication {
  /** The caller is authenticated. */
  record Known(Identity who) implements Authentication {}

  /** No credentials were presented. */
  record Nobody() implements Authentication {}

  /**
   * The credentials are invalid.
   *
   * @param why a message that is safe to show to the caller
   */
  record Wrong(String why) implements Authentication {}

  /** Too many attempts; the password was not checked. */
  record TooManyTries(int seconds) implements Authentication {}
}
