package io.registrar.benchmark.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.record.AgentInfo;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * The data that every system is given: numbered writes to {@code count} agents of about 300 bytes.
 * Any {@code count} consecutive writes change each agent once, in scattered order.
 */
public record SampleAgents(int count) {
  /** So few that snapshots and truncation go on at a low rate of writes. */
  public static final int FEW = 5_000;

  /** A prime greater than any count, and so coprime to it. */
  private static final long STRIDE = 2_654_435_761L;

  private static final List<String> IMAGES = randomTexts();

  public String id(long write) {
    return "a" + (1_000_000_000L + write % count * STRIDE % count);
  }

  public AgentInfo info(long write) {
    return new AgentInfo(
        hostname(write),
        5051,
        Map.of("image", image(write), "rack", "r" + write % 97, "zone", "z" + write % 3),
        Map.of("cpus", 32.0, "disk", 2_000_000.0, "mem", 131_072.0));
  }

  /** The body of the agent's HTTP request. */
  public String body(long write) {
    return "{" + fields(write) + "}";
  }

  /** The agent's record, for systems that store plain bytes. */
  public byte[] value(long write) {
    return ("{\"id\":\"" + id(write) + "\"," + fields(write) + ",\"state\":\"REGISTERED\"}")
        .getBytes(UTF_8);
  }

  private static String fields(long write) {
    return "\"hostname\":\""
        + hostname(write)
        + "\",\"port\":5051,\"attributes\":{\"image\":\""
        + image(write)
        + "\",\"rack\":\"r"
        + write % 97
        + "\",\"zone\":\"z"
        + write % 3
        + "\"},\"resources\":{\"cpus\":32.0,\"disk\":2000000.0,\"mem\":131072.0}";
  }

  private static String hostname(long write) {
    return "agent-" + write + ".dc1.example.org";
  }

  /** Unique, so that neither compression nor shared strings make the records small. */
  private static String image(long write) {
    return IMAGES.get((int) (write % IMAGES.size())) + write;
  }

  private static List<String> randomTexts() {
    Random random = new Random(7);
    List<String> texts = new ArrayList<>();
    byte[] bytes = new byte[54];
    while (texts.size() < 1021) {
      random.nextBytes(bytes);
      texts.add(Base64.getUrlEncoder().encodeToString(bytes));
    }
    return texts;
  }
}
