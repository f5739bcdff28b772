package io.registrar.internal.elector.settings;

import java.nio.file.Path;

/**
 * What the builder has settled on, when an elector starts.
 *
 * @param witness the registry's witness, whether or not it exists
 * @param isNamed whether a flag or the program has named the registry
 */
public record SettledStart(String storage, Path witness, boolean isNamed) {}
