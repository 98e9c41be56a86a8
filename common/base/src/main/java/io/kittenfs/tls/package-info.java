/**
 * The TLS certificate of a node and the authorities that it trusts, from files that may change
 * while it runs. Uses {@code files}, {@code tasks} and {@code error}.
 */
package io.kittenfs.tls;
