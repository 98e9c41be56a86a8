package io.kittenfs.e2e.minio;

import io.kittenfs.s3.Operation;
import java.io.IOException;

/**
 * Makes one kind of step of an {@link ImportHistory}, with random options.
 *
 * @param name that of an {@link Operation}, the method and name of an admin call, or an event
 * @param times how often each history has this step
 */
record Drawer(String name, int times, Step step) {
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  Drawer(Operation operation, int times, Step step) {
    this(operation.name(), times, step);
  }
}
