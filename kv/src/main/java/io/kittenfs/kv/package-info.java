/**
 * The API {@code /kv}, on every node. Uses {@code keys}, {@code cluster}, {@code client}, {@code
 * http}, {@code wire}, {@code model}, {@code tasks} and {@code error}; knows no store.
 */
package io.kittenfs.kv;
