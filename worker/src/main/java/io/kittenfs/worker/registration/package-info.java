/** This worker's identity, and its registration with the master. Knows no store and no routes. */
package io.kittenfs.worker.registration;
