package io.kittenfs.e2e;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The allowed dependencies between the packages. Names of packages omit {@code io.kittenfs}. */
final class PackageArrows {
  private static final String ROOT = "io.kittenfs.";

  private final Map<String, String[]> used = new TreeMap<>();

  /** Allows this package to use only these others of KittenFS, and the records of the API. */
  PackageArrows from(String user, String... others) {
    used.put(user, others);
    return this;
  }

  /** The classes under a package such as {@code io.kittenfs.worker}, without the tests. */
  static JavaClasses classesOf(String root) {
    return new ClassFileImporter()
        .withImportOption(new ImportOption.DoNotIncludeTests())
        .withImportOption(location -> !location.contains("-tests.jar"))
        .importPackages(root);
  }

  /** Checks the dependencies of classes. Fails also for packages without a declaration. */
  void check(JavaClasses classes) {
    Set<String> packages =
        classes.stream()
            .map(type -> type.getPackageName().substring(ROOT.length()))
            .collect(Collectors.toSet());
    assertThat(packages).isEqualTo(used.keySet());
    used.forEach((user, others) -> check(user, others, classes));
  }

  private static void check(String user, String[] others, JavaClasses classes) {
    String[] allowed =
        Stream.concat(Stream.of(user, "api", "api.internal"), Arrays.stream(others))
            .map(ROOT::concat)
            .toArray(String[]::new);
    ArchRuleDefinition.classes()
        .that()
        .resideInAPackage(ROOT + user)
        .should()
        .onlyDependOnClassesThat(
            resideOutsideOfPackage("io.kittenfs..").or(resideInAnyPackage(allowed)))
        .check(classes);
  }
}
