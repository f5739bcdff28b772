package io.registrar.record.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.Version;
import io.registrar.fixture.junit.Relocated;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RelocatedFieldsTest {
  static final class FieldsOfVersion implements Supplier<List<?>> {
    @Override
    public List<?> get() {
      return JsonMapping.USUAL.fields().get(Version.class);
    }
  }

  @Test
  @Tag("slow")
  void theFieldsOfARelocatedJacksonAreNotTheEmbedders() throws Exception {
    Supplier<List<?>> fields = new Relocated("com.fasterxml.jackson").create(FieldsOfVersion.class);
    assertThat(fields.get()).isEmpty();
  }
}
