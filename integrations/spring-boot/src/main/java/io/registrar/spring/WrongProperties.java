package io.registrar.spring;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Reports our misspelt properties before Boot does, whose report has their values. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class WrongProperties extends AbstractFailureAnalyzer<BindException> {
  @Override
  protected @Nullable FailureAnalysis analyze(Throwable failure, BindException cause) {
    if (!cause.getName().toString().matches("registrar(\\..*)?")) {
      return null;
    }
    if (cause.getCause() instanceof UnboundConfigurationPropertiesException unbound) {
      return report(unbound.getUnboundProperties(), "is unknown", unbound);
    }
    ConfigurationProperty property = cause.getProperty();
    if (property == null || !property.getValue().toString().matches("(?s).*(://|:.*@).*")) {
      return null;
    }
    // Boot logs the cause for debugging, and the real one repeats the URL.
    var withoutValue = new IllegalArgumentException(property.getName().toString());
    return report(List.of(property), "cannot take a URL", withoutValue);
  }

  private static FailureAnalysis report(
      Collection<ConfigurationProperty> properties, String fault, Throwable cause) {
    return new FailureAnalysis(
        properties.stream()
            .map(it -> "The property " + it.getName() + " " + fault + origin(it) + ".")
            .collect(Collectors.joining(System.lineSeparator())),
        "Correct or remove it. docs/spring-boot.md lists the properties.",
        cause);
  }

  private static String origin(ConfigurationProperty property) {
    return property.getOrigin() == null ? "" : " (" + property.getOrigin() + ")";
  }
}
