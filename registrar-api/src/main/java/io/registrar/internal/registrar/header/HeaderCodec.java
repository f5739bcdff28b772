package io.registrar.internal.registrar.header;

import static io.registrar.internal.registrar.header.RegistryHeader.FORMAT;

import io.registrar.record.JsonCodec;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;

/** Turns the storage's header into a {@link RegistryHeader}, and back. */
final class HeaderCodec {
  private static final JsonCodec<RegistryHeader> CODEC = JsonCodec.of(RegistryHeader.class);

  private HeaderCodec() {}

  static RegistryHeader read(Header header) {
    RegistryHeader read = CODEC.decode(header.bytes());
    if (read.registry() == null
        || read.state() == null
        || read.digest() == null
        || read.locator() == null) {
      throw new IllegalArgumentException("it lacks the registry's id, state, digest or locator");
    }
    return read;
  }

  static RegistryHeader readNamed(Header stored) throws IncompatibleException {
    if (stored.isEmpty()) {
      throw new IncompatibleException(
          "there is no registry: nothing was ever written there; check the storage, its"
              + " options, the registry's name and the work directory");
    }
    RegistryHeader header;
    try {
      header = read(stored);
    } catch (IllegalArgumentException e) {
      throw new IncompatibleException(
          "the stored data is not a registry of this program: its header cannot be read ("
              + e.getMessage()
              + ")",
          e);
    }
    if (header.format() != FORMAT) {
      throw new IncompatibleException(
          "the registry is of format "
              + header.format()
              + ", and this program reads format "
              + FORMAT
              + "; use the program that wrote it");
    }
    return header;
  }

  static Header write(RegistryHeader header, Header stored) {
    return Header.of(CODEC.encode(header, stored.isEmpty() ? null : stored.bytes()));
  }
}
