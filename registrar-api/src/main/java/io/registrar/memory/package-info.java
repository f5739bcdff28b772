/** In-memory storage: a minimal implementation of the whole contract except durability. */
package io.registrar.memory;
