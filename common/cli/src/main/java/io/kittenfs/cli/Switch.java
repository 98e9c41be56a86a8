package io.kittenfs.cli;

import com.google.common.base.Ascii;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of a setting that is on or off, from a flag or a variable. */
final class Switch implements ITypeConverter<Boolean> {
  @Override
  public Boolean convert(String text) {
    return switch (Ascii.toLowerCase(text.strip())) {
      case "true", "1" -> true;
      case "false", "0", "" -> false;
      default -> throw new TypeConversionException("'" + text + "' is not true, false, 1 or 0");
    };
  }
}
