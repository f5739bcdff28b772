package io.registrar.benchmark.turns;

import java.nio.file.Path;
import java.util.List;

/**
 * How to start one of the systems that take turns.
 *
 * @param name begins the names of its figures
 * @param checkout where its process finds the programs in {@code bin}
 * @param main runs the {@code scenario}, which starts the system and hands it to {@link
 *     ComparedWork}
 */
public record Side(
    String name,
    Path checkout,
    String classPath,
    List<String> jvmOptions,
    String main,
    String scenario) {}
