/**
 * Answers requests about the values of one store. Uses {@code kv}, {@code http}, {@code store},
 * {@code model} and {@code error}.
 */
package io.kittenfs.worker.values;
