/** Clients and checks that run both in the simulation and in torture. */
package io.kittenfs.simulation.checks;
