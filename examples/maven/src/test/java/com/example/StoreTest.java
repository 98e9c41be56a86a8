package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kittenfs.api.PutResult;
import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.WriteOptions;
import io.kittenfs.junit.KittenFs;
import io.kittenfs.junit.TestStore;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

@KittenFs(buckets = "notes", strictBuckets = true)
class StoreTest {
  @Test
  void storesANote(TestStore store) {
    store.client().put("notes/cat.txt", Body.of("meow"));
    assertEquals("meow", readWithS3(store));
    assertEquals(List.of("cat.txt"), new Notes(store.client()).names());
  }

  @Test
  void aCreatedBucketIsEmpty(TestStore store) {
    assertThrows(NoSuchKeyException.class, () -> readWithS3(store));
  }

  @Test
  @KittenFs(strictBuckets = true)
  void aForgottenBucketFailsAsAtAws(TestStore store) {
    assertThrows(NoSuchBucketException.class, () -> readWithS3(store));
  }

  @Test
  void runsOnTheModulePath() {
    assertEquals("kittenfs.client", KittenClient.class.getModule().getName());
  }

  private static String readWithS3(TestStore store) {
    return readWithS3(store.endpoint().toString(), store.accessKey(), store.secretKey());
  }

  private static String readWithS3(String url, String accessKey, String secretKey) {
    S3Client s3 =
        S3Client.builder()
            .endpointOverride(URI.create(url))
            .region(Region.US_EAST_1)
            .forcePathStyle(true)
            .credentialsProvider(() -> AwsBasicCredentials.create(accessKey, secretKey))
            .build();
    String text = s3.getObjectAsBytes(get -> get.bucket("notes").key("cat.txt")).asUtf8String();
    s3.close();
    return text;
  }

  @Test
  void eachTestBeginsWithAnEmptyStore(TestStore store) {
    String url = store.endpoint().toString();
    String token = store.token();
    try (KittenClient client = KittenClient.at(url).token(token).build()) {
      PutResult first =
          client.put("notes/cat.txt", Body.of("meow"), WriteOptions.DEFAULT.ifAbsent());
      client.put("notes/cat.txt", Body.of("purr"), WriteOptions.DEFAULT.ifMatch(first.etag()));
      assertEquals("purr", client.get("notes/cat.txt").orElseThrow().text());
    }
  }
}
