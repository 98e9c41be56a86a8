/** Reads the parameters, headers and bodies of requests to {@code /kv}. */
package io.kittenfs.kv.request;
