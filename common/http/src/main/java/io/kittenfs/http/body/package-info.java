/** Reads the bodies of requests, and writes those of responses. */
package io.kittenfs.http.body;
