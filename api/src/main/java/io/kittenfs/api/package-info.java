/**
 * The answers that the server writes and the Java client reads. Later releases may add components,
 * so only the server should construct these records.
 */
package io.kittenfs.api;
