/**
 * The HTTP service of a node on Javalin and Jetty: routes, guards, limits, graceful stop. Uses
 * {@code http}, {@code http.access}, {@code http.request}, {@code metrics}, {@code tls}, {@code
 * files}, {@code wire}, {@code model}, {@code tasks} and {@code error}.
 */
package io.kittenfs.http.server;
