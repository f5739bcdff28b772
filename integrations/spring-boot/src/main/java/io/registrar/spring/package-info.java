/** The Spring Boot starter. It has no API but its {@code registrar.*} properties and its beans. */
package io.registrar.spring;
