/** Whole clusters that run by a seed. Begin at {@code Promise}, and then at {@code Scenario}. */
package io.registrar.simulation;
