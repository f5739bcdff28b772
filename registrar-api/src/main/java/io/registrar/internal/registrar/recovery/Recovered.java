package io.registrar.internal.registrar.recovery;

import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.witness.WitnessUpdater;
import io.registrar.record.Registry;
import io.registrar.spi.Header;
import io.registrar.spi.StorageSession;

/**
 * A registry that this master leads.
 *
 * @param session to commit with
 * @param registry the state, with this master in it
 * @param unknownFields the stored header, if it has unknown fields to preserve
 */
public record Recovered(
    StorageSession session,
    Registry registry,
    RegistryHeader header,
    Header unknownFields,
    FormatUpgrader formats,
    WitnessUpdater witness) {}
