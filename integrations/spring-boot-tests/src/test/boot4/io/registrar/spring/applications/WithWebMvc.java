package io.registrar.spring.applications;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureWebMvc;

/** Adds the auto-configurations of Boot 4's slice to another kind of test. */
@Retention(RetentionPolicy.RUNTIME)
@AutoConfigureWebMvc
@interface WithWebMvc {}
