import com.fasterxml.jackson.databind.ObjectMapper;
import io.minio.MakeBucketArgs;
import io.minio.MinioClient;
import io.minio.admin.MinioAdminClient;
import io.minio.admin.QuotaUnit;
import io.minio.admin.Status;
import io.minio.admin.UserInfo;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * For minio-tests.sh: calls each public method of minio-java's MinioAdminClient. Each must work, or
 * be refused by name.
 */
public final class AdminCalls {
  private static final String URL = "http://" + System.getenv("SERVER_ENDPOINT");
  private static final String ACCESS_KEY = System.getenv("ACCESS_KEY");
  private static final String SECRET_KEY = System.getenv("SECRET_KEY");
  private static final String POLICY =
      """
      {"Version": "2012-10-17", "Statement":
        [{"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::photos/*"]}]}
      """;

  public static void main(String[] arguments) {
    try {
      List<Method> methods =
          Stream.of(MinioAdminClient.class.getMethods())
              .filter(it -> it.getDeclaringClass() != Object.class)
              .sorted(Comparator.comparing(Method::getName))
              .toList();
      for (Method method : methods) {
        call(method, prepare(method, "a-long-name-" + methods.indexOf(method)));
      }
      System.exit(0);
    } catch (Exception e) {
      // The library's threads would keep the process alive.
      e.printStackTrace();
      System.exit(1);
    }
  }

  private static MinioAdminClient newClient() {
    return MinioAdminClient.builder().endpoint(URL).credentials(ACCESS_KEY, SECRET_KEY).build();
  }

  /** Creates what a method works on, all with this name, and returns the arguments. */
  private static Object[] prepare(Method method, String name) throws Exception {
    MinioAdminClient admin = newClient();
    MinioClient.builder()
        .endpoint(URL)
        .credentials(ACCESS_KEY, SECRET_KEY)
        .build()
        .makeBucket(MakeBucketArgs.builder().bucket(name).build());
    admin.addCannedPolicy(name, POLICY);
    // A user costs two runs of Argon2.
    if (method.getName().matches(".*(User|Group|ServiceAccount).*|setPolicy")) {
      admin.addUser(name, UserInfo.Status.ENABLED, "a-password", null, null);
      // Only an empty group can be removed.
      boolean isEmpty = method.getName().equals("removeGroup");
      admin.addUpdateGroup(name, Status.ENABLED, isEmpty ? List.of() : List.of(name));
    }
    admin.setBucketQuota(name, 1, QuotaUnit.MB);
    String key = name + "-key";
    Map<String, Object> policy = new ObjectMapper().readerForMapOf(Object.class).readValue(POLICY);
    ZonedDateTime end = ZonedDateTime.now(ZoneOffset.UTC).plusDays(1);
    if (method.getName().matches("(update|delete|list|get)ServiceAccount.*")) {
      admin.addServiceAccount(key, "a-password", name, null, null, null, null);
    }
    return switch (method.getName()) {
      case "addCannedPolicy" -> new Object[] {name, POLICY};
      case "addServiceAccount" -> new Object[] {key, "a-password", name, policy, "a", "b", end};
      case "updateServiceAccount" -> new Object[] {key, "b-password", policy, true, "a", "b", end};
      case "deleteServiceAccount", "getServiceAccountInfo" -> new Object[] {key};
      default -> Stream.of(method.getParameterTypes()).map(type -> value(type, name)).toArray();
    };
  }

  /** An argument of a type. Null for an unknown type, with which the call fails. */
  private static Object value(Class<?> type, String name) {
    return Map.<Class<?>, Object>of(
            String.class,
            name,
            List.class,
            List.of(name),
            long.class,
            1000L,
            boolean.class,
            false,
            Status.class,
            Status.ENABLED,
            UserInfo.Status.class,
            UserInfo.Status.ENABLED,
            QuotaUnit.class,
            QuotaUnit.MB,
            OutputStream.class,
            OutputStream.nullOutputStream())
        .get(type);
  }

  private static void call(Method method, Object[] arguments) throws IllegalAccessException {
    try {
      method.invoke(newClient(), arguments);
      System.out.println("PASSED\t" + method.getName());
    } catch (InvocationTargetException e) {
      String message = e.getCause().toString().replaceAll("\\s+", " ");
      String status =
          message.contains("KittenFS does not support the call ") ? "REFUSED" : "FAILED";
      System.out.println(status + "\t" + method.getName() + "\t" + message);
    }
  }
}
