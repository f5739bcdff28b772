package io.registrar.simulation.rewrite;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the rewriter knows of the JDK and the product. A call that is listed here becomes one of a
 * static method of the same name in another class, with the receiver as its first argument.
 */
final class Redirects {
  static final String HOOKS = "io/registrar/simulation/kernel/Hooks";
  private static final String THREADS = "java/lang/ThreadHooks";
  private static final String WORLD = "io/registrar/simulation/world/";

  /** The JDK's classes that wait, start threads or read clocks for the product. */
  static final Pattern OF_THE_JDK =
      Pattern.compile(
          "java/(lang/Thread|time/Clock.*"
              + "|util/(concurrent/.*|ImmutableCollections|Collections\\$Sync.*))");

  /** Of the admin port, only the sender of calls runs here. */
  static final Pattern OF_THE_PRODUCT =
      Pattern.compile("io/registrar/(?!admin/).*|io/registrar/admin/internal/(call|state)/.*");

  /** Threads may switch before a call of these, and at a monitor or a volatile field. */
  static final Pattern SWITCHES =
      Pattern.compile("java/(util/concurrent/(?!TimeUnit).*|lang/Thread)|.*/Mutex");

  /** These fill static caches, so a switch in them would make a seed depend on earlier seeds. */
  static final Pattern NO_SWITCHES =
      Pattern.compile("io/registrar/(record|internal/records|internal/base/library)/.*");

  /** Static fields with the state of a process. Each simulated process has its own value. */
  static final Set<String> OF_A_PROCESS =
      Set.of(
          "LeaderLink.IN_PROCESS",
          "OtherWitnesses.OF_THIS_PROCESS",
          "OwnerFile.NEVER_CLOSED",
          "Removal.RUNNING",
          "Reports.THREAD",
          "WitnessFile.WRITE_LOCKS");

  /** By class, a constant and its smaller stand-in, so that each seed on the log compacts. */
  static final Map<String, List<Long>> CONSTANTS =
      Map.of("LogCompactor", List.of(8L << 20, 24L << 10));

  /** Ways to wait, to read a clock or to draw a number that the simulation does not control. */
  static final Pattern UNKNOWN =
      Pattern.compile(
          String.join(
              "|",
              "java/nio/channels/(Selector|\\w*SocketChannel|Datagram\\w*|Asynchronous\\w*|Pipe)\\..*",
              "java/nio/channels/FileChannel\\.(lock|map|transfer).*",
              "java/nio/file/(WatchService\\.|Files\\.getLastModifiedTime).*",
              "java/(util/Timer|io/Piped\\w*|net/DatagramSocket|lang/management/\\w*)\\..*",
              "java/lang/(Object\\.wait|Process\\.waitFor|Math\\.random|ref/Cleaner\\.).*",
              "java/lang/(ref/ReferenceQueue\\.remove|Thread\\.(ofVirtual|startVirtualThread)).*",
              "java/util/((Splittable)?Random|Date)\\.<init>\\(\\)V",
              "java/util/Calendar\\.getInstance.*",
              "java/util/concurrent/ForkJoinPool\\.commonPool.*",
              "java/util/concurrent/CompletableFuture\\.(orTimeout.*|\\w+Async\\((?!.*Executor).*)",
              "java/net/http/HttpClient\\.(newHttpClient|send\\().*",
              "java/util/.*\\.parallel(Stream)?\\(.*"));

  /** Classes that may use those ways, because no scenario runs them. They fail if one does. */
  static final Pattern NOT_RUN = Pattern.compile("io/registrar/internal/elector/crash/.*");

  /** From {@code CLASS.METHOD}, with or without a descriptor, to the class of its stand-in. */
  static final Map<String, String> IN_THE_JDK = new HashMap<>();

  static final Map<String, String> IN_THE_PRODUCT = new HashMap<>();

  static {
    for (Map<String, String> both : List.of(IN_THE_JDK, IN_THE_PRODUCT)) {
      add(both, HOOKS, "System.nanoTime System.currentTimeMillis");
      add(both, THREADS, "Thread.join(J)V");
    }
    add(IN_THE_JDK, HOOKS, "CDS.getRandomSeedForDumping");
    add(IN_THE_JDK, THREADS, "Unsafe.park Unsafe.unpark VM.getNanoTimeAdjustment Thread.threadId");
    add(IN_THE_JDK, THREADS, "Thread.start0 Thread.interrupt0 Thread.yield0 Thread.sleepNanos0");
    add(IN_THE_JDK, THREADS, "Thread.alive Thread.threadState Thread.asyncGetStackTrace");

    add(IN_THE_PRODUCT, HOOKS, "UUID.randomUUID Thread.holdsLock TimeUnit.timedWait");
    add(IN_THE_PRODUCT, HOOKS, "Object.wait()V Object.wait(J)V Object.notify Object.notifyAll");
    add(IN_THE_PRODUCT, HOOKS, "CompletableFuture.completeOnTimeout");
    add(IN_THE_PRODUCT, HOOKS, "CompletableFuture.delayedExecutor");
    add(IN_THE_PRODUCT, HOOKS, "Executors.newSingleThreadExecutor");
    add(IN_THE_PRODUCT, WORLD + "Disk", "FileChannel.force FileChannel.write FileChannel.read");
    add(IN_THE_PRODUCT, WORLD + "Http", "HttpClient$Builder.build SSLContext.init");
    add(IN_THE_PRODUCT, WORLD + "RealLog", "SegmentSizes.of ElectionWarmUp.startOnce");
  }

  private Redirects() {}

  private static void add(Map<String, String> table, String standIn, String calls) {
    List.of(calls.split(" ")).forEach(call -> table.put(call, standIn));
  }

  /** A class's name without its package. */
  static String simple(String internalName) {
    return internalName.substring(internalName.lastIndexOf('/') + 1);
  }
}
