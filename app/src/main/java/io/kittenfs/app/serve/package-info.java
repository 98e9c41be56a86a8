/**
 * The command {@code serve}: a master and workers in this process.
 *
 * <h2>A machine</h2>
 *
 * <p>{@code KittenServer} is one machine of {@code kittenfs serve}: a master and its workers in one
 * process. It takes {@code ServerSettings} and a machine, real or simulated, has an address, prints
 * nothing, and leaves no thread, port or lock when it is closed. {@code serve} parses flags, calls
 * it and prints; tests start it with {@code KittenServer.start(ServerSettings.of(directory))}. On
 * every node, {@code KeyProtocols} wires {@code /kv}, public folders and S3.
 */
package io.kittenfs.app.serve;
