package io.kittenfs.e2e;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the messages in Java sources: each string or concatenation that has a space, also in an
 * annotation, and each single word that is printed or logged. The parameter of a visit is the name
 * of the closest method or constructor that is called around it.
 */
final class Messages extends TreeScanner<Void, String> {
  /** Debug logs and failed invariants, which only developers read. */
  private static final Pattern FOR_DEVELOPERS =
      Pattern.compile(
          "debug|trace|verify|verifyNotNull|checkState|VerifyException|IllegalStateException|AssertionError");

  private static final Pattern PRINTS =
      Pattern.compile("print|printf|println|format|formatted|info|warn|error");

  /**
   * @param source its class, without {@code io.kittenfs.}
   * @param text with {@code {}} for each computed part of a concatenation
   */
  record Message(String source, String text) {
    @Override
    public String toString() {
      return source + ": " + text;
    }
  }

  private final String source;
  private final List<Message> found;

  private Messages(CompilationUnitTree file, List<Message> found) {
    String name = Path.of(file.getSourceFile().getName()).getFileName().toString();
    this.source = (file.getPackageName() + "." + name).replaceAll("^io\\.kittenfs\\.|\\.java$", "");
    this.found = found;
  }

  static List<Message> in(List<Path> sources) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<Message> found = new ArrayList<>();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      JavacTask task =
          (JavacTask) compiler.getTask(null, files, any -> {}, List.of("-proc:none"), null, units);
      for (CompilationUnitTree file : task.parse()) {
        new Messages(file, found).scan(file, "");
      }
    }
    return found;
  }

  @Override
  public Void visitAssert(AssertTree invariant, String call) {
    return null;
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree invocation, String call) {
    scan(invocation.getMethodSelect(), call);
    return scan(invocation.getArguments(), lastName(invocation.getMethodSelect()));
  }

  @Override
  public Void visitNewClass(NewClassTree creation, String call) {
    return super.visitNewClass(creation, lastName(creation.getIdentifier()));
  }

  private static String lastName(ExpressionTree name) {
    return (name instanceof MemberSelectTree member ? member.getIdentifier() : name).toString();
  }

  @Override
  public Void visitLiteral(LiteralTree literal, String call) {
    if (literal.getValue() instanceof String text) {
      add(text, call);
    }
    return null;
  }

  @Override
  public Void visitBinary(BinaryTree operation, String call) {
    if (operation.getKind() != Tree.Kind.PLUS) {
      return super.visitBinary(operation, call);
    }
    add(concatenate(operation, call), call);
    return null;
  }

  /** Strings within the computed parts become messages of their own. */
  private String concatenate(ExpressionTree part, String call) {
    if (part instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
      return concatenate(sum.getLeftOperand(), call) + concatenate(sum.getRightOperand(), call);
    }
    if (part instanceof LiteralTree literal && literal.getValue() instanceof String text) {
      return text;
    }
    scan(part, call);
    return "{}";
  }

  private void add(String text, String call) {
    if (!FOR_DEVELOPERS.matcher(call).matches()
        && text.chars().anyMatch(Character::isLetter)
        && (text.contains(" ") || PRINTS.matcher(call).matches())) {
      found.add(new Message(source, text.replaceAll("\\R|%n", " ")));
    }
  }
}
