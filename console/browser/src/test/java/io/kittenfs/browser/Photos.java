package io.kittenfs.browser;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import javax.imageio.ImageIO;

/** JPEG files as cameras write them, with a preview of 160 by 120 pixels in their Exif data. */
final class Photos {
  private Photos() {}

  static byte[] of(int size, int orientation, ByteOrder order) throws IOException {
    byte[] preview = jpeg(160, 120);
    byte[] photo = jpeg(800, 600);
    int previewAt = 56;
    ByteBuffer tiff = ByteBuffer.allocate(previewAt + preview.length).order(order);
    tiff.putChar((char) (order.equals(ByteOrder.BIG_ENDIAN) ? 0x4d4d : 0x4949))
        .putChar((char) 42)
        .putInt(8);
    // Two directories: a count, entries of a tag, a type, a count and a value, and the next offset.
    tiff.putChar((char) 1)
        .putChar((char) 0x112)
        .putChar((char) 3)
        .putInt(1)
        .putChar((char) orientation)
        .putChar((char) 0)
        .putInt(26);
    tiff.putChar((char) 2)
        .putChar((char) 0x201)
        .putChar((char) 4)
        .putInt(1)
        .putInt(previewAt)
        .putChar((char) 0x202)
        .putChar((char) 4)
        .putInt(1)
        .putInt(preview.length)
        .putInt(0)
        .put(preview);
    byte[] file = new byte[size];
    ByteBuffer.wrap(file)
        .putInt(0xffd8ffe1)
        .putChar((char) (tiff.capacity() + 8))
        .put("Exif\0\0".getBytes(StandardCharsets.US_ASCII))
        .put(tiff.flip())
        .put(photo, 2, photo.length - 2);
    return file;
  }

  static byte[] jpeg(int width, int height) throws IOException {
    return encoded("jpeg", width, height);
  }

  static byte[] encoded(String format, int width, int height) throws IOException {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    for (int pixel = 0; pixel < width * height; pixel++) {
      image.setRGB(pixel % width, pixel / width, pixel < width * height / 2 ? 0x7fb7e8 : 0xe8d09a);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, format, bytes);
    return bytes.toByteArray();
  }
}
