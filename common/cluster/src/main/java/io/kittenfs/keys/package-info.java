/**
 * The interfaces and types through which code reads and writes the cluster's keys, wherever they
 * are stored. This package depends neither on a store nor on other nodes.
 */
package io.kittenfs.keys;
