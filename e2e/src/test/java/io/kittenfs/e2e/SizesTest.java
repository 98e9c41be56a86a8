package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Packages and methods stay small enough to be read as a whole. */
class SizesTest {
  private static final int MAX_FILES = 35;
  private static final int MAX_LINES = 80;

  /**
   * The commands of a store are in one package, which keeps all other code away from most of their
   * transaction.
   */
  private static final String COMMANDS = "store/src/main/java/io/kittenfs/store/command";

  @Test
  void noPackageHasTooManyFiles() throws Exception {
    Multiset<Path> packages =
        HashMultiset.create(Lists.transform(Repository.mainSources(), Path::getParent));
    assertThat(packages.elementSet())
        .filteredOn(it -> packages.count(it) > MAX_FILES)
        .containsExactly(Path.of(COMMANDS));
  }

  @Test
  void noMethodIsTooLong() throws Exception {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<String> tooLong = new ArrayList<>();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var sources =
          files.getJavaFileObjectsFromPaths(
              Lists.transform(Repository.mainSources(), Repository.ROOT::resolve));
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, files, any -> {}, List.of("-proc:none"), null, sources);
      SourcePositions positions = Trees.instance(task).getSourcePositions();
      for (CompilationUnitTree file : task.parse()) {
        new TreeScanner<Void, Void>() {
          @Override
          public Void visitMethod(MethodTree method, Void unused) {
            long first = file.getLineMap().getLineNumber(positions.getStartPosition(file, method));
            long last = file.getLineMap().getLineNumber(positions.getEndPosition(file, method));
            if (last - first >= MAX_LINES) {
              tooLong.add(file.getSourceFile().getName() + ":" + first);
            }
            return super.visitMethod(method, null);
          }
        }.scan(file, null);
      }
    }
    assertThat(tooLong).isEmpty();
  }
}
