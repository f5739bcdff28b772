package io.registrar.log.paxos;

import java.util.HexFormat;

/**
 * [For embedders] Identifies an ensemble; generated at random at bootstrap. Other ensembles'
 * messages are rejected.
 */
public record EnsembleId(long high, long low) {
  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(high) + hex.toHexDigits(low);
  }
}
