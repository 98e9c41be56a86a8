package io.kittenfs.junit;

import io.kittenfs.client.KittenClient;
import java.net.URI;

/** A running store. It checks tokens and signatures; the credentials here have all rights. */
public interface TestStore {
  /** The URL of the HTTP API, which is also the endpoint for S3. Any region will do. */
  URI endpoint();

  /** A client, which is closed with the store. */
  KittenClient client();

  /** The token for the HTTP API. */
  String token();

  /** The access key for S3. */
  String accessKey();

  /** The secret key for S3. */
  String secretKey();
}
