/**
 * This worker's identity, and its registration with the master. Uses {@code client}, {@code files},
 * {@code wire}, {@code model}, {@code tasks} and {@code error}; knows no store and no routes.
 */
package io.kittenfs.worker.registration;
