/**
 * The elector's thread. {@code ElectorLoop} opens the storage, campaigns, takes over and leads,
 * again and again. {@code ElectorState} assembles its parts, from the other packages of this floor.
 */
package io.registrar.internal.elector.loop;
