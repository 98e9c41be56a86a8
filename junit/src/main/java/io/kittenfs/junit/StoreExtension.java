package io.kittenfs.junit;

import io.kittenfs.client.KittenClient;
import java.io.IOException;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts a store when a test first asks for it. Uses only what JUnit 5 and 6 have in common. */
final class StoreExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(StoreExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == TestStore.class || type == KittenClient.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    try {
      TestStore store = storeOf(context);
      return parameter.getParameter().getType() == TestStore.class ? store : store.client();
    } catch (IOException e) {
      throw new ParameterResolutionException(e.getMessage(), e);
    }
  }

  /** A context also finds the store of the class around it. */
  private static TestStore storeOf(ExtensionContext context) throws IOException {
    ServerLoader loader = loaderOf(context.getRoot());
    synchronized (context) {
      ExtensionContext.Store values = context.getStore(NAMESPACE);
      if (values.get(RunningStore.class) == null) {
        values.put(RunningStore.class, RunningStore.start(loader));
      }
      return values.get(RunningStore.class, RunningStore.class);
    }
  }

  private static ServerLoader loaderOf(ExtensionContext root) throws IOException {
    synchronized (root) {
      ExtensionContext.Store values = root.getStore(NAMESPACE);
      if (values.get(ServerLoader.class) == null) {
        values.put(ServerLoader.class, new ServerLoader());
      }
      return values.get(ServerLoader.class, ServerLoader.class);
    }
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    stopOwn(context);
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    stopOwn(context);
  }

  private static void stopOwn(ExtensionContext context) throws IOException {
    RunningStore own = context.getStore(NAMESPACE).remove(RunningStore.class, RunningStore.class);
    if (own != null) {
      own.stop();
    }
  }
}
