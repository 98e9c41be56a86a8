/**
 * What a master or worker gets from the machine that it runs on: time, threads, randomness, network
 * and databases.
 */
package io.kittenfs.machine;
