package io.registrar.internal.base.backend;

import java.util.Optional;

/**
 * The value of a storage's option that may be legal and yet look like a mistake. An elector gives
 * the doubt as its reason while it opens the storage, which can take the whole fetch timeout.
 */
public interface DoubtfulValue {
  /** What looks wrong and how to write it, if anything does. Does not block. */
  Optional<String> doubt();
}
