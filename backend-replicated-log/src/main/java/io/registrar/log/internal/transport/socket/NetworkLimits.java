package io.registrar.log.internal.transport.socket;

/**
 * Limits that bound the network's memory use.
 *
 * @param frameBytes maximum frame size, sent or received
 * @param queueBytes maximum bytes queued for one peer
 * @param queueFrames maximum frames queued for one peer
 * @param strangers maximum unauthenticated connections; beyond it the oldest is closed
 * @param clients maximum concurrent client requests
 */
public record NetworkLimits(
    int frameBytes, int queueBytes, int queueFrames, int strangers, int clients) {
  /** Frames up to 6 MiB (a 4 MiB entry after a full catch-up reply), and 16 MiB per queue. */
  public static final NetworkLimits DEFAULT = new NetworkLimits(6 << 20, 16 << 20, 1024, 64, 32);

  /** Rejects limits too small to carry any traffic. */
  public NetworkLimits {
    if (frameBytes < 1024
        || queueBytes < frameBytes
        || queueFrames < 1
        || strangers < 1
        || clients < 1) {
      throw new IllegalArgumentException(
          "frameBytes must be at least 1024, queueBytes at least frameBytes, and all other"
              + " limits positive");
    }
  }
}
