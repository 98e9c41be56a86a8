/**
 * The TLS certificate of a node and the authorities that it trusts, from files that may change
 * while it runs.
 */
package io.kittenfs.tls;
