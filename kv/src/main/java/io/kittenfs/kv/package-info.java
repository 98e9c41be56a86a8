/** The API {@code /kv}, on every node. Knows no store. */
package io.kittenfs.kv;
