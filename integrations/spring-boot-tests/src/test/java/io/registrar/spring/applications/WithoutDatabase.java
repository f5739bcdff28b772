package io.registrar.spring.applications;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** An application without a {@code DataSource}, and with one web server of those that are here. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(
    excludeName = {
      "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
      "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
      "org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration"
    })
class WithoutDatabase {}
