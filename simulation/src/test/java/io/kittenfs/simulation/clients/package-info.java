/** Clients that send generated requests, to simulated and to real clusters. */
package io.kittenfs.simulation.clients;
