/** The program, its users and operators, the faults, and the model that checks the promises. */
package io.registrar.simulation.scenario;
