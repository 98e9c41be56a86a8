package io.kittenfs.commands.foreign;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpMethod;

/**
 * Takes the body of an answer before the library reads it. The library separates delete markers
 * from versions, which loses their order, and drops the parts of a setting that it does not know.
 */
final class RawAnswers implements ExecutionInterceptor {
  private static final ExecutionAttribute<Consumer<byte[]>> RECEIVER =
      new ExecutionAttribute<>("kittenfs.receiver");

  /** Sends a request with this configuration. */
  interface Request extends Consumer<AwsRequestOverrideConfiguration> {}

  /** Reads a body. If it fails, the request is repeated. */
  interface Parser<T> {
    T parse(byte[] body) throws IOException;
  }

  /** Sends a request through a client that has this interceptor. */
  static <T> T ask(Request request, Parser<T> parser) {
    AtomicReference<T> result = new AtomicReference<>();
    Consumer<byte[]> receiver =
        body -> {
          try {
            result.set(parser.parse(body));
          } catch (IOException e) {
            throw RetryableException.create(e.getMessage(), e);
          }
        };
    request.accept(
        AwsRequestOverrideConfiguration.builder()
            .putExecutionAttribute(RECEIVER, receiver)
            .build());
    return result.get();
  }

  @Override
  public Optional<InputStream> modifyHttpResponseContent(
      Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
    Consumer<byte[]> receiver = attributes.getAttribute(RECEIVER);
    boolean isError = !context.httpResponse().isSuccessful();
    if (isError ? context.httpRequest().method() == SdkHttpMethod.HEAD : receiver == null) {
      return context.responseBody();
    }
    try (InputStream in = context.responseBody().orElseGet(InputStream::nullInputStream)) {
      byte[] body = in.readAllBytes();
      Optional<String> length = context.httpResponse().firstMatchingHeader("Content-Length");
      if (length.filter(it -> Long.parseLong(it) != body.length).isPresent()) {
        throw new EOFException("the answer broke off");
      }
      // An error is read here, too, because one that broke off would lack its code.
      if (isError) {
        return Optional.of(new ByteArrayInputStream(body));
      }
      receiver.accept(body);
    } catch (IOException e) {
      throw RetryableException.create(e.getMessage(), e);
    }
    return Optional.of(new ByteArrayInputStream("<Taken/>".getBytes(StandardCharsets.UTF_8)));
  }
}
