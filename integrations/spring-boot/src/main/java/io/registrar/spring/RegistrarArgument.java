package io.registrar.spring;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.UnavailableException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Gives a controller's method the registrar of the current term, which no bean could be. */
record RegistrarArgument(ObjectProvider<LeaderElector> elector)
    implements HandlerMethodArgumentResolver, WebMvcConfigurer {
  @Override
  public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
    resolvers.add(0, this); // before that of Spring Data, which claims every interface
  }

  @Override
  public boolean supportsParameter(MethodParameter parameter) {
    return parameter.getParameterType() == Registrar.class;
  }

  @Override
  public Registrar resolveArgument(
      MethodParameter parameter,
      @Nullable ModelAndViewContainer model,
      NativeWebRequest request,
      @Nullable WebDataBinderFactory binders)
      throws UnavailableException {
    return elector
        .getObject()
        .registrar()
        .orElseThrow(() -> new UnavailableException("this instance does not lead"));
  }
}
