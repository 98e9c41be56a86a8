/**
 * The routes of the cluster's keys on every node: {@code /kv} answers for the node's own keys and
 * forwards other requests. Uses {@code client}, {@code http}, {@code wire}, {@code model}, {@code
 * tasks} and {@code error}; knows no store.
 */
package io.kittenfs.api;
