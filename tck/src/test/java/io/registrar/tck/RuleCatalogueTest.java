package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RuleCatalogueTest {
  @Test
  void everyRuleHasATestOrAReasonForHavingNone() {
    Set<String> covered = new HashSet<>();
    RuleCatalogue.tests().forEach(test -> covered.add(test.getAnnotation(Rule.class).value()));
    RuleCatalogue.UNTESTED.keySet().forEach(rule -> covered.add(rule.split(" ")[0]));
    List<String> missing = new ArrayList<>(RuleCatalogue.NUMBERS);
    missing.removeAll(covered);
    assertThat(missing).isEmpty();
    assertThat(RuleCatalogue.NUMBERS).containsAll(covered);
  }

  @Test
  void everyTestIsNamedByItsRule() {
    for (Method test : RuleCatalogue.tests()) {
      String number = test.getAnnotation(Rule.class).value().replace('.', '_');
      assertThat(test.getName()).startsWith("rule_" + number + "_");
    }
  }

  @Test
  void everyTestHasANameOfItsOwn() {
    assertThat(RuleCatalogue.tests().stream().map(Method::getName)).doesNotHaveDuplicates();
  }

  @Test
  void theKeyCorpusIsLargeAndWellFormed() {
    List<String> ids = KeyCorpus.ids();
    assertThat(ids).hasSizeGreaterThan(250).doesNotHaveDuplicates();
    assertThat(ids.stream().map(Samples::key)).hasSize(ids.size());
  }
}
