/**
 * Building blocks for a backend: the parts of the storage contract that are the same over every
 * engine. All are optional; {@code docs/writing-a-backend.md} says which serves which rule.
 */
package io.registrar.spi.support;
