/**
 * The keys of the cluster as code uses them, wherever they are stored. Knows neither a store nor
 * another node.
 */
package io.kittenfs.keys;
