/** The Java client. Begin with {@link io.kittenfs.client.KittenClient}. */
package io.kittenfs.client;
