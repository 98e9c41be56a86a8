package io.kittenfs.app.minio.drives;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;

/**
 * Reads MessagePack, and trusts no length in it. Strings and binaries become text with one
 * character for each byte.
 */
final class MessageReader {
  private static final int MAX_DEPTH = 8;

  static {
    // Otherwise the library uses sun.misc.Unsafe, of which Java 25 warns.
    System.setProperty("msgpack.universal-buffer", "true");
  }

  private final MessageUnpacker input;
  private final long length;

  MessageReader(InputStream stream, long length) {
    this.input = new MessagePack.UnpackerConfig().withBufferSize(1024).newUnpacker(stream);
    this.length = length;
  }

  MessageReader(byte[] bytes) {
    this.input = MessagePack.newDefaultUnpacker(bytes);
    this.length = bytes.length;
  }

  long position() {
    return input.getTotalReadBytes();
  }

  boolean hasMore() {
    return position() < length;
  }

  long readLong() throws IOException {
    return input.unpackLong();
  }

  int mapSize() throws IOException {
    return input.unpackMapHeader();
  }

  private int bytesLength(int maxBytes) throws IOException {
    int size = input.tryUnpackNil() ? 0 : input.unpackBinaryHeader();
    if (size > Math.min(maxBytes, length - position())) {
      throw new MessagePackException("too long");
    }
    return size;
  }

  byte[] bytes(int maxBytes) throws IOException {
    return input.readPayload(bytesLength(maxBytes));
  }

  /** Skips a string or binary, and returns the position at which its bytes begin. */
  long skipBytes() throws IOException {
    int size = bytesLength(Integer.MAX_VALUE);
    byte[] ignored = new byte[Math.min(size, 8192)];
    for (int left = size; left > 0; left -= ignored.length) {
      input.readPayload(ignored, 0, Math.min(left, ignored.length));
    }
    return position() - size;
  }

  String text() throws IOException {
    return new String(bytes(XlMeta.MAX_BYTES), StandardCharsets.ISO_8859_1);
  }

  /** The first value in some bytes. Throws a {@link MessagePackException} if it is malformed. */
  static JsonNode treeOf(byte[] bytes) {
    try {
      return new MessageReader(bytes).tree();
    } catch (IOException e) {
      throw new MessagePackException(e);
    }
  }

  JsonNode tree() throws IOException {
    return tree(0);
  }

  private JsonNode tree(int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw new MessagePackException("too deep");
    }
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    return switch (input.getNextFormat().getValueType()) {
      case MAP -> {
        ObjectNode map = nodes.objectNode();
        for (int left = mapSize(); left > 0; left--) {
          map.set(text(), tree(depth + 1));
        }
        yield map;
      }
      case ARRAY -> {
        ArrayNode array = nodes.arrayNode();
        for (int left = input.unpackArrayHeader(); left > 0; left--) {
          array.add(tree(depth + 1));
        }
        yield array;
      }
      case STRING, BINARY -> nodes.textNode(text());
      case INTEGER -> nodes.numberNode(readLong());
      case BOOLEAN -> nodes.booleanNode(input.unpackBoolean());
      default -> {
        input.skipValue();
        yield nodes.missingNode();
      }
    };
  }
}
