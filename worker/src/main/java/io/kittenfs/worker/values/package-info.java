/** Answers requests about the values of one store. */
package io.kittenfs.worker.values;
