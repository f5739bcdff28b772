package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.web.config.EnableSpringDataWebSupport;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.web.servlet.MockMvc;

class SliceOnBootTest {
  static class Adjustment implements Consumer<ElectorBuilder> {
    boolean applied;

    @Override
    public void accept(ElectorBuilder builder) {
      applied = true;
    }
  }

  @Nested
  @MvcSlice
  @ContextConfiguration(classes = {Notes.class, Adjustment.class})
  // Either would stop the start if it were read.
  @TestPropertySource(properties = {"registrar.storage=jdbc", "registrar.admin.port=none"})
  class WithTheRealProperties {
    @Test
    void controllersWorkInMemory(@Autowired MockMvc mvc, @Autowired Adjustment adjustment)
        throws Exception {
      mvc.perform(post("/note")).andExpect(status().isOk());
      mvc.perform(get("/note")).andExpect(content().string("first"));
      mvc.perform(post("/refused")).andExpect(status().isConflict());
      assertThat(adjustment.applied).isTrue();
    }
  }

  @Nested
  @MvcSlice
  @ContextConfiguration(classes = Notes.class)
  class WithAReplacedElector {
    // Replaces the bean as @MockitoBean does.
    @TestBean(methodName = "io.registrar.spring.applications.SliceOnBootTest#closed")
    LeaderElector elector;

    @Test
    void controllersAskTheReplacement(@Autowired MockMvc mvc) throws Exception {
      mvc.perform(post("/note")).andExpect(status().isServiceUnavailable());
    }
  }

  static LeaderElector closed() {
    LeaderElector elector = new OwnElector().own();
    elector.close();
    return elector;
  }

  static class OwnElector {
    @Bean
    LeaderElector own() {
      return LeaderElector.on("in_memory", Path.of(""), Map.of()).start();
    }
  }

  @Nested
  @MvcSlice
  @ContextConfiguration(classes = Notes.class)
  class WithAFakeElector {
    @TestBean(methodName = "io.registrar.spring.applications.SliceOnBootTest#fake")
    LeaderElector elector;

    @Test
    void controllersAskTheFake(@Autowired MockMvc mvc) throws Exception {
      mvc.perform(post("/note")).andExpect(status().isServiceUnavailable());
    }
  }

  static LeaderElector fake() {
    LeaderElector real = closed();
    return (LeaderElector)
        Proxy.newProxyInstance(
            LeaderElector.class.getClassLoader(),
            new Class<?>[] {LeaderElector.class},
            (proxy, method, arguments) -> method.invoke(real, arguments));
  }

  @EnableSpringDataWebSupport
  static class Data {}

  @Nested
  @MvcSlice
  @ContextConfiguration(classes = {Data.class, Notes.class})
  class WithSpringData {
    @Test
    void theParameterIsTheLeadersRegistrar(@Autowired MockMvc mvc) throws Exception {
      mvc.perform(post("/note")).andExpect(status().isOk());
      mvc.perform(get("/note")).andExpect(content().string("first"));
    }
  }

  @Nested
  @MvcSlice
  @ContextConfiguration(classes = OwnElector.class)
  class WithAnotherElector {
    @Test
    void noneIsAdded(@Autowired ApplicationContext context) {
      assertThat(context.getBeanNamesForType(LeaderElector.class)).containsExactly("own");
    }
  }

  @Nested
  @WithWebMvc
  @SpringBootTest(classes = WithoutDatabase.class)
  class InAWholeApplication {
    @Test
    void theElectorIsTheStartersOwn(@Autowired ApplicationContext context) {
      assertThat(context.getBeanDefinitionNames())
          .contains("io.registrar.spring.RegistrarAutoConfiguration", "registrarArgumentResolver")
          .doesNotContain("io.registrar.spring.MvcSliceAutoConfiguration");
    }
  }
}
