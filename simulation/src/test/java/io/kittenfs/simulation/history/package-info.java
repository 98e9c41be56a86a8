/**
 * Histories of requests from many clients, and a check whether they are linearizable. Independent
 * of HTTP and of all other packages.
 */
package io.kittenfs.simulation.history;
