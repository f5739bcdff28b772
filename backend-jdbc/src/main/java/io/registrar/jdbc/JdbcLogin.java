package io.registrar.jdbc;

import java.net.PasswordAuthentication;

/**
 * [For embedders] Supplies the user and the password at every login, for those that rotate. Give it
 * to {@link JdbcStorageProvider#withLogin}, or declare it as a bean in Spring Boot. The starter
 * then leaves out the pool's plugin that supplies passwords. This login reads the two lines of a
 * file that an agent keeps current:
 *
 * <pre>{@code
 * JdbcLogin rotating = () -> {
 *   List<String> lines = Files.readAllLines(Path.of("login.txt"));
 *   return new PasswordAuthentication(lines.get(0), lines.get(1).toCharArray());
 * };
 * }</pre>
 *
 * <p>With {@code registrar.options.jdbc-url}, the starter takes nothing from the application's
 * connection details. A bean of this method passes their login on:
 *
 * <pre>{@code
 * JdbcLogin login(JdbcConnectionDetails boot) {
 *   return () -> new PasswordAuthentication(boot.getUsername(), boot.getPassword().toCharArray());
 * }
 * }</pre>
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
