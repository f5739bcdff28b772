/**
 * What surrounds the product: machines with their disks and clocks, the network, and the storages.
 */
package io.registrar.simulation.world;
