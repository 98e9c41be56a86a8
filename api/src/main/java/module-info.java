/** The documents that KittenFS answers with. */
@SuppressWarnings("module") // The client is built after this module.
module kittenfs.api {
  requires transitive com.fasterxml.jackson.databind;

  exports io.kittenfs.api;
  exports io.kittenfs.api.internal to
      kittenfs.client;

  opens io.kittenfs.api to
      com.fasterxml.jackson.databind;
  opens io.kittenfs.api.internal to
      com.fasterxml.jackson.databind;
}
