/**
 * The built-in operations, one per file. Each is a pure function of a {@link
 * io.registrar.RegistryEdit}, and gives a reason when it refuses.
 */
package io.registrar.operation;
