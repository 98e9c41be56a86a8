/**
 * The keys of the cluster as code uses them, wherever they are stored. Uses {@code http.request},
 * {@code wire}, {@code model} and {@code error}; knows neither a store nor another node.
 */
package io.kittenfs.keys;
