/**
 * What a master or worker gets from the machine that it runs on: time, threads, randomness, network
 * and databases. Uses {@code client}, {@code http.server}, {@code leveldb}, {@code tasks} and
 * {@code tls}.
 */
package io.kittenfs.machine;
