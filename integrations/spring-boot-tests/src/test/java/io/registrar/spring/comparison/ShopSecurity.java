package io.registrar.spring.comparison;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;
import org.springframework.web.cors.CorsConfiguration;

/** Spring Security with an open path, one for a basic login, and a form login for the rest. */
@Configuration(proxyBeanMethods = false)
@EnableSpringHttpSession
class ShopSecurity {
  static final String PARTNER = "https://partner.example";

  @Bean
  UserDetailsService users() {
    return name -> User.withUsername(name).password("{noop}secret").roles("USER").build();
  }

  /** Here CORS is left to Spring MVC, which only the leader reaches. */
  @Bean
  @Order(1)
  SecurityFilterChain open(HttpSecurity http) throws Exception {
    return http.securityMatcher("/open/**", "/error")
        .csrf(csrf -> csrf.disable())
        .cors(cors -> cors.disable())
        .build();
  }

  @Bean
  @Order(2)
  SecurityFilterChain basic(HttpSecurity http) throws Exception {
    return http.securityMatcher("/basic/**")
        .csrf(csrf -> csrf.disable())
        .cors(cors -> cors.configurationSource(request -> forPartner()))
        .sessionManagement(it -> it.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        .authorizeHttpRequests(it -> it.anyRequest().authenticated())
        .httpBasic(Customizer.withDefaults())
        .build();
  }

  @Bean
  @Order(3)
  SecurityFilterChain form(HttpSecurity http) throws Exception {
    return http.cors(cors -> cors.configurationSource(request -> forPartner()))
        .authorizeHttpRequests(
            it -> it.requestMatchers("/token").permitAll().anyRequest().authenticated())
        .formLogin(Customizer.withDefaults())
        .build();
  }

  private static CorsConfiguration forPartner() {
    var rules = new CorsConfiguration();
    rules.addAllowedOrigin(PARTNER);
    rules.addAllowedMethod("*");
    rules.setAllowCredentials(true);
    return rules;
  }
}
