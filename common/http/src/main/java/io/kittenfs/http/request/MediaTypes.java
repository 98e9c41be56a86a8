package io.kittenfs.http.request;

import java.util.Locale;

/** Types of values and of the forms that contain them. */
public final class MediaTypes {
  /** The content type of text from a form. */
  public static final String TEXT = "text/plain; charset=utf-8";

  /** The content type of values about which nothing is known. */
  public static final String BYTES = "application/octet-stream";

  /** The media type of an urlencoded form. */
  public static final String FORM = "application/x-www-form-urlencoded";

  /** The media type of a form in parts. */
  public static final String MULTIPART = "multipart/form-data";

  private MediaTypes() {}

  /** Whether this Content-Type is that of a form, which contains the value or names its file. */
  public static boolean isForm(String contentType) {
    String type = of(contentType);
    return type.equals(FORM) || type.equals(MULTIPART);
  }

  /** The media type in a Content-Type, without parameters, in lower case. */
  public static String of(String contentType) {
    int semicolon = contentType.indexOf(';');
    String type = semicolon < 0 ? contentType : contentType.substring(0, semicolon);
    return type.strip().toLowerCase(Locale.ROOT);
  }
}
