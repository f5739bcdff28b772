package io.registrar.spring.applications;

import static io.registrar.RequestKey.fingerprintOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.catalina.util.ParameterMap;
import org.eclipse.jetty.util.MultiMap;
import org.junit.jupiter.api.Test;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.validation.support.BindingAwareModelMap;

/** The collections that a controller gets count by their entries in a fingerprint. */
class RequestCollectionsOnBootTest {
  @Test
  void theContainersAndTheFrameworksMapsCountByTheirEntries() {
    Map<String, List<String>> entries = Map.of("command", List.of("make"));
    var tomcats = new ParameterMap<String, String[]>();
    tomcats.put("command", new String[] {"make"});
    tomcats.setLocked(true);
    var headers = new LinkedCaseInsensitiveMap<List<String>>();
    headers.putAll(entries);
    var model = new BindingAwareModelMap();
    model.putAll(entries);

    assertThat(
            List.of(
                tomcats,
                new MultiMap<>(entries),
                new LinkedMultiValueMap<>(entries),
                headers,
                model))
        .allSatisfy(map -> assertThat(fingerprintOf(map)).isEqualTo(fingerprintOf(entries)));
  }
}
