/**
 * Commands, the state machine contract and the logs that order and persist commands. Independent of
 * HTTP and of any particular state machine.
 */
package io.kittenfs.log;
