package io.kittenfs.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives tests a running KittenFS as a parameter of the type {@link TestStore} or {@link
 * io.kittenfs.client.KittenClient}. It runs in the same process, on a free port of loopback, in a
 * temporary directory.
 *
 * <p>Each test gets an empty store. If a constructor or a method with {@code @BeforeAll} asks for
 * one, all tests of that class share it instead. The nearest annotation gives the settings, so a
 * test with other settings than its class has a store of its own.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(StoreExtension.class)
public @interface KittenFs {
  /** Buckets to create at the start. */
  String[] buckets() default {};

  /** Whether S3 answers 404 for a bucket that nobody has created, as AWS does. */
  boolean strictBuckets() default false;

  /**
   * Further flags of {@code kittenfs serve}, such as {@code --max-value=1MB}. Those for other
   * machines, TLS and the secret are refused.
   */
  String[] flags() default {};
}
