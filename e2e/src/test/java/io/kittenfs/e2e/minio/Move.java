package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.app.Main;
import io.kittenfs.commands.CommandContext;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs the passes of {@code kittenfs import} in this process.
 *
 * @param source as an argument, without {@code s3:}
 * @param sourceKeys the variables for the source
 */
record Move(String source, Map<String, String> sourceKeys, ServerProcess store) {
  static final Map<String, String> ROOT_KEYS =
      Map.of(
          "AWS_ACCESS_KEY_ID", ServerProcess.USER, "AWS_SECRET_ACCESS_KEY", ServerProcess.PASSWORD);

  record Result(int exitCode, String output) {}

  Result run(String... flags) {
    Map<String, String> variables = new HashMap<>(sourceKeys);
    variables.put("KITTEN_URL", store.url());
    variables.put("KITTEN_TOKEN", ServerProcess.USER + ":" + ServerProcess.PASSWORD);
    StringWriter output = new StringWriter();
    int exitCode =
        Main.commandLine(CommandContext.ofProcess(variables), "import")
            .setErr(new PrintWriter(output, true))
            .execute(
                ObjectArrays.concat(new String[] {"import", "s3:" + source}, flags, String.class));
    return new Result(exitCode, output.toString());
  }

  /** Returns what the pass has printed. */
  @CanIgnoreReturnValue
  String succeed(String... flags) {
    Result result = run(flags);
    assertThat(result.exitCode).as(result.output).isZero();
    return result.output;
  }

  /** Returns what the pass has printed. */
  String fail(String... flags) {
    Result result = run(flags);
    assertThat(result.exitCode).as(result.output).isEqualTo(1);
    return result.output;
  }
}
