package io.kittenfs.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ReadableByteChannel;
import java.util.List;

/** An exchange whose body was read, and can be read again. */
public final class BufferedExchange implements Exchange {
  private final Exchange exchange;
  private final byte[] bytes;

  /** Replaces the body of an exchange. */
  public BufferedExchange(Exchange exchange, byte[] bytes) {
    this.exchange = exchange;
    this.bytes = bytes;
  }

  /** The body, which must not be changed. */
  public byte[] bytes() {
    return bytes;
  }

  @Override
  public InputStream body() {
    return new ByteArrayInputStream(bytes);
  }

  @Override
  public String method() {
    return exchange.method();
  }

  @Override
  public String rawPath() {
    return exchange.rawPath();
  }

  @Override
  public Query query() {
    return exchange.query();
  }

  @Override
  public String pathParameter(String name) {
    return exchange.pathParameter(name);
  }

  @Override
  public List<String> headers(String name) {
    return exchange.headers(name);
  }

  @Override
  public List<String> headerNames() {
    return exchange.headerNames();
  }

  @Override
  public String remoteAddress() {
    return exchange.remoteAddress();
  }

  @Override
  public String origin() {
    return exchange.origin();
  }

  @Override
  public String requestId() {
    return exchange.requestId();
  }

  @Override
  public long contentLength() {
    return exchange.contentLength();
  }

  @Override
  public void status(int status) {
    exchange.status(status);
  }

  @Override
  public void header(String name, String value) {
    exchange.header(name, value);
  }

  @Override
  public OutputStream output() throws IOException {
    return exchange.output();
  }

  @Override
  public void send(ReadableByteChannel body) throws IOException {
    exchange.send(body);
  }

  @Override
  public boolean committed() {
    return exchange.committed();
  }

  @Override
  public void reset() {
    exchange.reset();
  }

  @Override
  public void abort(Throwable cause) {
    exchange.abort(cause);
  }
}
