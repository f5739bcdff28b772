package io.registrar.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Records an operator's decisions that one database system replaces another as a registry's host.
 * They are stored in the registry's database and copied with it, so each is valid only on the
 * system that it names as the successor.
 */
public interface ServerReplacements {
  /**
   * The systems that were accepted in place of an old one; none if the database lacks our tables.
   * There are several if the registry has moved away from the old system more than once.
   */
  List<Successor> of(long old, Connection connection) throws SQLException;

  /** The system that the head names; empty if this database has no head for the registry. */
  Optional<Long> lastWrittenOn(Connection connection) throws SQLException;

  /** Records a successor and names it in the head, atomically, if the head names the old system. */
  boolean record(long old, Successor next, Connection connection) throws SQLException;

  /**
   * An accepted server.
   *
   * @param systemId its system
   * @param timeline its timeline when it was accepted
   */
  record Successor(long systemId, int timeline) {}
}
