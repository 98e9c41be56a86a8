import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minio.MinioClient;
import io.minio.admin.MinioAdminClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Response;

/**
 * For minio-tests.sh: runs the functional tests of minio-java. It calls them one by one, because
 * their own main method ends at the first failed assertion.
 */
public final class FunctionalTests {
  private static final PrintStream RESULTS = System.out;
  private static final String NOT_IMPLEMENTED = "status 501: ";
  private static final String URL = "http://" + System.getenv("SERVER_ENDPOINT");
  private static final String ACCESS_KEY = System.getenv("ACCESS_KEY");
  private static final String SECRET_KEY = System.getenv("SECRET_KEY");

  public static void main(String[] arguments) {
    try {
      runAll();
      System.exit(0);
    } catch (Exception e) {
      // The library's threads would keep the process alive.
      e.printStackTrace();
      System.exit(1);
    }
  }

  private static void runAll() throws Exception {
    Class<?> suite = Class.forName("FunctionalTest");
    set(suite, "mintEnv", true);
    set(suite, "isRunOnFail", true);
    set(suite, "endpoint", URL);
    set(suite, "accessKey", ACCESS_KEY);
    set(suite, "secretKey", SECRET_KEY);
    set(suite, "region", "us-east-1");
    set(suite, "dataFile1Kb", randomFile(1 << 10));
    set(suite, "dataFile6Mb", randomFile(6 << 20));
    OkHttpClient usual = (OkHttpClient) suite.getMethod("newHttpClient").invoke(null);
    OkHttpClient http = usual.newBuilder().addInterceptor(FunctionalTests::noteRefusal).build();
    set(
        suite,
        "client",
        MinioClient.builder()
            .endpoint(URL)
            .credentials(ACCESS_KEY, SECRET_KEY)
            .httpClient(http)
            .build());
    run(suite.getMethod("setup"), null);
    for (Method test : testsOf(suite)) {
      run(test, null);
    }
    Class<?> admin = Class.forName("TestMinioAdminClient");
    MinioAdminClient client =
        MinioAdminClient.builder()
            .endpoint(URL)
            .credentials(ACCESS_KEY, SECRET_KEY)
            .httpClient(http)
            .build();
    run(admin.getMethod("runAdminTests"), admin.getConstructors()[0].newInstance(client, true));
  }

  /** The methods without parameters, except for those that only run others or are run by them. */
  private static List<Method> testsOf(Class<?> suite) {
    return Stream.of(suite.getMethods())
        .filter(it -> it.getDeclaringClass() == suite && it.getParameterCount() == 0)
        .filter(it -> it.getReturnType() == void.class)
        .filter(it -> !it.getName().matches("setup|teardown|run.*|test.*"))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
  }

  private static void set(Class<?> suite, String name, Object value) throws Exception {
    Field field = suite.getDeclaredField(name);
    field.setAccessible(true);
    field.set(null, value);
  }

  private static Path randomFile(int size) throws Exception {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return Files.write(Path.of("data-" + size).toAbsolutePath(), bytes);
  }

  /** Runs a test, which prints a line of JSON for each of its cases. */
  private static void run(Method test, Object instance) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      test.invoke(instance);
    } catch (InvocationTargetException e) {
      print("FAILED", test.getName() + "()", e.getCause().toString());
    }
    String refusal = "";
    for (String line : output.toString(UTF_8).lines().toList()) {
      if (line.startsWith(NOT_IMPLEMENTED)) {
        refusal = line;
      } else if (line.startsWith("{")) {
        JsonNode result = new ObjectMapper().readTree(line);
        // NA stands for a case that the suite skips, and for status 501, which is a failure here.
        String status =
            switch (result.path("status").asText()) {
              case "PASS" -> "PASSED";
              case "NA" -> refusal.isEmpty() ? "SKIPPED" : "FAILED";
              default -> "FAILED";
            };
        String name = result.path("function").asText() + " " + result.path("args").asText();
        print(status, name, result.path("error").asText(refusal));
        refusal = "";
      }
    }
  }

  /** Notes each status 501 between the lines that the tests print. */
  private static Response noteRefusal(Interceptor.Chain chain) throws IOException {
    Response response = chain.proceed(chain.request());
    if (response.code() == 501) {
      System.out.println(NOT_IMPLEMENTED + response.peekBody(1000).string().replace('\n', ' '));
    }
    return response;
  }

  private static void print(String status, String name, String message) {
    RESULTS.println(status + "\t" + name.strip() + "\t" + message.replaceAll("\\s+", " "));
  }
}
