package io.quorate.it.manual;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Declares the shell blocks that a test runs. {@link EveryBlockRunsTest} reads the declarations,
 * and {@link DeclaredBlocks} fails a test whose declaration is not true.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Runs.OnPages.class)
@ExtendWith(DeclaredBlocks.class)
public @interface Runs {

  /** The page's path from the root. */
  String page();

  /** A text of each block, as for {@link ShellBlock#of}. The default is every block of the page. */
  String[] blocks() default {};

  /** The declarations of a test that runs blocks of several pages. */
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @ExtendWith(DeclaredBlocks.class)
  @interface OnPages {
    Runs[] value();
  }
}
