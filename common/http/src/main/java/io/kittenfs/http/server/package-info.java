/** The HTTP service of a node on Javalin and Jetty: routes, guards, limits, graceful stop. */
package io.kittenfs.http.server;
