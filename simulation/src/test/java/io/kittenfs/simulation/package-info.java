/**
 * A whole cluster in virtual time: the real master, workers and stores, on simulated threads,
 * network and databases. A seed decides everything, so each run can be repeated. Begin with {@code
 * RandomRun}; docs/design/simulation.md has the design and its limits.
 */
package io.kittenfs.simulation;
