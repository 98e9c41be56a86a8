/** Replacements for parts of Jetty: its threads, its limit on connections, and how it stops. */
package io.kittenfs.http.jetty;
