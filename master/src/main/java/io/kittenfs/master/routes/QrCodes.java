package io.kittenfs.master.routes;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Draws QR codes of the links that the console shares. Such a link is a credential, so it is sent
 * in the request body and not in the URL.
 */
final class QrCodes {
  /**
   * The longest link, in bytes. A longer one would give a QR code that is too dense for phones to
   * read from a screen.
   */
  private static final int MAX_BYTES = 1_000;

  private static final String INVALID_LINK_MESSAGE = "Send a link of 1 to " + MAX_BYTES + " bytes.";

  private QrCodes() {}

  /**
   * @param path the dark squares, as SVG path data
   */
  record SvgDrawing(int size, String path) {}

  static void answer(Exchange exchange) throws IOException {
    String link =
        new String(
            JsonBodies.body(exchange, MAX_BYTES, INVALID_LINK_MESSAGE), StandardCharsets.UTF_8);
    BitMatrix code;
    try {
      code = new QRCodeWriter().encode(link, BarcodeFormat.QR_CODE, 0, 0);
    } catch (WriterException | IllegalArgumentException e) {
      throw KittenException.invalid(INVALID_LINK_MESSAGE);
    }
    StringBuilder path = new StringBuilder();
    for (int y = 0; y < code.getHeight(); y++) {
      for (int x = 0; x < code.getWidth(); x++) {
        if (code.get(x, y)) {
          path.append('M').append(x).append(' ').append(y).append("h1v1h-1z");
        }
      }
    }
    Json.write(exchange, 200, new SvgDrawing(code.getWidth(), path.toString()));
  }
}
