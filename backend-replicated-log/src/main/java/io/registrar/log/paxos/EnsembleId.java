package io.registrar.log.paxos;

import java.util.HexFormat;

/**
 * Names one ensemble, drawn at random when it is founded. Messages of another one are not heard.
 */
public record EnsembleId(long high, long low) {
  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(high) + hex.toHexDigits(low);
  }
}
