package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;

/**
 * What a note between members is about, as its first byte says. Every reader sees every note, and
 * asks for the kind before it decodes one.
 *
 * <p>Releases up to 1.6.0 try to read each note that does not begin with 0 as a {@link #LEADER}. So
 * the other kinds go on with {@code 0xFFFF}, which those releases reject as the length of a string.
 */
enum NoteKind {
  /** The sender no longer leads; see {@link LeaderAnnouncer}. */
  NO_LEADER(0),
  /** The sender leads; see {@link LeaderAnnouncer}. */
  LEADER(1),
  /** See {@link PeerClocks}. */
  CLOCK(2),
  /** See {@link LeadershipTransfer}. */
  SUCCESSOR(3),
  /** See {@link AddressGossip}. */
  ADDRESSES(4);

  private final byte code;

  NoteKind(int code) {
    this.code = (byte) code;
  }

  byte code() {
    return code;
  }

  boolean matches(Bytes note) {
    return note.size() > 0 && note.at(0) == code;
  }
}
