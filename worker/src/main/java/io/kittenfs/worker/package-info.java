/**
 * The worker: its wiring, its routes and its command line. Uses {@code groups}, {@code values},
 * {@code registration}, {@code moves} and the common modules.
 */
package io.kittenfs.worker;
