package io.registrar.internal;

import java.util.Optional;

/** Backends up to 1.6.0 implement this, and could not be loaded without it. Nothing asks for it. */
public interface ExplainedLoss {
  /** See {@link io.registrar.spi.Leadership#whyLost}. */
  Optional<String> whyLost();
}
