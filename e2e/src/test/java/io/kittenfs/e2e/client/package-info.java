/** The Java client behind proxies and faulty connections. */
package io.kittenfs.e2e.client;
