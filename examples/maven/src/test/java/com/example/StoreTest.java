package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kittenfs.api.PutResult;
import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.WriteOptions;
import io.kittenfs.junit.KittenFs;
import io.kittenfs.junit.TestStore;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

@KittenFs
class StoreTest {
  @Test
  void theFirstFolderOfAKeyIsItsBucket(TestStore store) {
    store.client().put("notes/cat.txt", Body.of("meow"));

    try (S3Client s3 =
        S3Client.builder()
            .endpointOverride(store.endpoint())
            .region(Region.US_EAST_1)
            .credentialsProvider(
                () -> AwsBasicCredentials.create(store.accessKey(), store.secretKey()))
            .build()) {
      assertEquals(
          "meow", s3.getObjectAsBytes(get -> get.bucket("notes").key("cat.txt")).asUtf8String());
    }
  }

  @Test
  void eachTestBeginsWithAnEmptyStore(KittenClient client) {
    PutResult first = client.put("notes/cat.txt", Body.of("meow"), WriteOptions.DEFAULT.ifAbsent());
    client.put("notes/cat.txt", Body.of("purr"), WriteOptions.DEFAULT.ifMatch(first.etag()));

    assertEquals("purr", client.get("notes/cat.txt").orElseThrow().text());
  }
}
