/**
 * Commands, the state machine contract and the logs that order and persist commands. Independent of
 * HTTP and of any particular state machine. Uses {@code leveldb}, {@code tasks} and {@code error}.
 */
package io.kittenfs.log;
