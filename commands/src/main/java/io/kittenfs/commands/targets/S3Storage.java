package io.kittenfs.commands.targets;

import com.google.common.collect.Range;
import com.google.common.io.ByteSink;
import com.google.common.io.ByteSource;
import com.google.common.io.Closer;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.restic.Storage;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.apache.commons.codec.digest.DigestUtils;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A repository in a folder of an S3 bucket. */
final class S3Storage implements Storage {
  private static final int RANGE_NOT_SATISFIABLE = 416;

  private final S3Address address;
  private final S3Client client;
  private final IntConsumer pace;

  /**
   * @param pace see {@link PacedStream}
   */
  S3Storage(S3Address address, Map<String, String> environment, IntConsumer pace)
      throws CommandFailure {
    this.address = address;
    this.client = new S3Clients(environment, pace).connect(address.endpoint());
    this.pace = pace;
  }

  @Override
  public void prepare() throws IOException {
    try {
      try {
        client.listObjectsV2(it -> it.bucket(address.bucket()).prefix(address.folder()).maxKeys(1));
      } catch (NoSuchBucketException e) {
        client.createBucket(it -> it.bucket(address.bucket()));
      }
    } catch (SdkException e) {
      throw S3Clients.failure(address, e);
    }
  }

  @Override
  public void list(String folder, Visitor visitor) throws IOException {
    String prefix = address.folder() + folder + "/";
    try {
      for (S3Object object :
          client
              .listObjectsV2Paginator(it -> it.bucket(address.bucket()).prefix(prefix))
              .contents()) {
        visitor.visit(object.key().substring(address.folder().length()), object.size());
      }
    } catch (SdkException e) {
      throw S3Clients.failure(address, e);
    }
  }

  @Override
  public void read(String path, Optional<Range> range, ByteSink sink) throws IOException {
    GetObjectRequest.Builder request =
        GetObjectRequest.builder().bucket(address.bucket()).key(address.folder() + path);
    range.ifPresent(
        it -> request.range("bytes=%d-%d".formatted(it.offset(), it.offset() + it.length() - 1)));
    try {
      client.getObject(
          request.build(),
          (response, body) -> {
            try {
              long size = sink.writeFrom(new PacedStream(body, pace));
              if (response.contentLength() != null && size != response.contentLength()) {
                throw new EOFException("the answer broke off");
              }
              return size;
            } catch (IOException e) {
              throw RetryableException.create(e.getMessage(), e);
            }
          });
    } catch (NoSuchKeyException e) {
      throw new NoSuchFileException(path);
    } catch (NoSuchBucketException e) {
      throw path.equals(CONFIG) ? new NoSuchFileException(path) : S3Clients.failure(address, e);
    } catch (SdkException e) {
      if (!(e instanceof S3Exception refusal && refusal.statusCode() == RANGE_NOT_SATISFIABLE)) {
        throw S3Clients.failure(address, e);
      }
      sink.write(new byte[0]);
    }
  }

  @Override
  public void write(String path, ByteSource content) throws IOException {
    // A bucket with object lock requires this header.
    String md5;
    try (InputStream in = content.openStream()) {
      md5 = Base64.getEncoder().encodeToString(DigestUtils.md5(in));
    }
    // The library closes a stream when it opens the next, but not the last one.
    try (Closer streams = Closer.create()) {
      client.putObject(
          it -> it.bucket(address.bucket()).key(address.folder() + path).contentMD5(md5),
          RequestBody.fromContentProvider(
              () -> streams.register(open(content)), content.size(), "application/octet-stream"));
    } catch (SdkException e) {
      throw S3Clients.failure(address, e);
    }
  }

  private static InputStream open(ByteSource content) {
    try {
      return content.openStream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void delete(String path) throws IOException {
    try {
      client.deleteObject(it -> it.bucket(address.bucket()).key(address.folder() + path));
    } catch (NoSuchKeyException e) {
      // Some servers report what others accept.
    } catch (SdkException e) {
      throw S3Clients.failure(address, e);
    }
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
