/** A Java client for KittenFS. Begin with {@link io.kittenfs.client.KittenClient}. */
module kittenfs.client {
  requires transitive kittenfs.api;
  requires okhttp3;

  exports io.kittenfs.client;
}
