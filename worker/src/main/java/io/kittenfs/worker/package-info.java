/** The worker: its wiring, its routes and its command line. */
package io.kittenfs.worker;
