package io.registrar.jdbc;

import java.net.PasswordAuthentication;

/**
 * [For embedders] Supplies the user and the password at every login, for those that rotate. Give it
 * to {@link JdbcStorageProvider#withLogin}, or declare it as a bean in Spring Boot.
 *
 * @since 1.1.0
 */
@FunctionalInterface
public interface JdbcLogin {
  /**
   * Called by several threads at once, on a standby every few seconds, and interrupted at the
   * login's timeout. So return the same user until it nears its end. If it throws, the database
   * counts as unreachable, and it is asked again.
   *
   * @return an empty user leaves the name to {@code jdbc_user}, and an empty password to the driver
   */
  PasswordAuthentication current() throws Exception;
}
