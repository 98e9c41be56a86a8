package io.kittenfs.junit;

import io.kittenfs.client.KittenClient;
import java.io.IOException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts a store when a test first asks for it. Uses only what JUnit 5 and 6 have in common. */
final class StoreExtension implements ParameterResolver {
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

  /**
   * JUnit closes it with the context that holds it. Before 5.13, JUnit knows only the deprecated
   * interface.
   */
  @SuppressWarnings("deprecation")
  private record OwnedStore(RunningStore store)
      implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    public void close() throws IOException {
      store.stop();
    }
  }

  /** A context also finds the store of the class around it, if that has the same settings. */
  private static TestStore storeOf(ExtensionContext context) throws IOException {
    ServerLoader loader = loaderOf(context.getRoot());
    KittenFs settings = settingsOf(context);
    synchronized (context) {
      ExtensionContext.Store values = context.getStore(NAMESPACE);
      if (values.get(settings) == null) {
        values.put(settings, new OwnedStore(RunningStore.start(loader, settings)));
      }
      return values.get(settings, OwnedStore.class).store();
    }
  }

  /**
   * An annotation of the user's own may carry it to a field or a parameter, which has no context.
   */
  @KittenFs
  private interface Defaults {}

  private static KittenFs settingsOf(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), KittenFs.class)
        .or(() -> context.getParent().map(StoreExtension::settingsOf))
        .orElseGet(() -> Defaults.class.getAnnotation(KittenFs.class));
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
}
