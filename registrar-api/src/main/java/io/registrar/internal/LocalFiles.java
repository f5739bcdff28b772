package io.registrar.internal;

import java.nio.file.Path;
import java.util.Optional;

/** Backends up to 1.6.0 implement this, and could not be loaded without it. Nothing asks for it. */
public interface LocalFiles {
  /** See {@link io.registrar.spi.Storage#deletedFile}. */
  Optional<Path> deletedFile();
}
