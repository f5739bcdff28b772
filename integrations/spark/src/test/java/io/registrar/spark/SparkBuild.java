package io.registrar.spark;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The builds of Spark that the manual calls supported. Maven lists their jars in {@code home}. */
enum SparkBuild {
  NEWEST("home", "2.13"),
  V3_5_SCALA_2_12("home/3.5_2.12", "2.12"),
  /** Its jars are listed only under {@code -Plong}, like those of the next. */
  V3_5_SCALA_2_13("home/3.5_2.13", "2.13"),
  V4_0("home/4.0_2.13", "2.13");

  final String scala;
  private final Path list;

  SparkBuild(String module, String scala) {
    this.scala = scala;
    this.list = Path.of(module, "target/jars.txt");
  }

  List<Path> jars() throws IOException {
    if (!Files.exists(list)) {
      throw new IOException(list + " is missing; only bin/test --long fetches this build of Spark");
    }
    return Stream.of(Files.readString(list).split(File.pathSeparator)).map(Path::of).toList();
  }
}
