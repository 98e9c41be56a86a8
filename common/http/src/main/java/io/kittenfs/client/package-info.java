/**
 * Requests to one node, by its address. Uses {@code tls}, {@code wire}, {@code model}, {@code
 * tasks} and {@code error}; knows no store.
 */
package io.kittenfs.client;
