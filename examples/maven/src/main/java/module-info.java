/** Optional: without this file, the same code runs on the class path. */
module com.example {
  requires kittenfs.client;
}
