package io.kittenfs.e2e;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Runs commands of {@code kittenfs.jar}, each in a separate process. */
public final class AppJar {

  private AppJar() {}

  /**
   * Prepares a command without starting it.
   *
   * @param variables added to the environment of this process
   */
  public static ProcessBuilder command(Map<String, String> variables, String... arguments) {
    List<String> command = new ArrayList<>(NodeSetup.java(NodeSetup.SERVER, true));
    command.addAll(List.of("-jar", NodeSetup.jar(NodeSetup.SERVER).toString()));
    command.addAll(Arrays.asList(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(variables);
    return builder;
  }
}
