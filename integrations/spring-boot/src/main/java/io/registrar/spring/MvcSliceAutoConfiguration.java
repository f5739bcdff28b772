package io.registrar.spring;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * What the controllers of a {@code @WebMvcTest} need. It reads no property, so that a slice never
 * opens the real storage or the admin port, and has no lifecycle, since a test may replace the
 * elector with a mock.
 */
@AutoConfiguration(after = RegistrarAutoConfiguration.class)
@ConditionalOnMissingBean(LeaderElector.class)
@Import(MvcBeans.class)
final class MvcSliceAutoConfiguration {
  @Bean
  LeaderElector leaderElector(
      List<RecordType<?>> types, ObjectProvider<Consumer<ElectorBuilder>> adjustments) {
    ElectorBuilder builder =
        LeaderElector.on("in_memory", Path.of(""), Map.of())
            .types(types.toArray(RecordType<?>[]::new));
    adjustments.orderedStream().forEach(adjustment -> adjustment.accept(builder));
    LeaderElector elector = builder.start();
    RegistrarAutoConfiguration.awaitLead(elector);
    return elector;
  }
}
